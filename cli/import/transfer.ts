import { statSync } from 'node:fs';
import type { Instance } from '../../local/instance.ts';
import type { ProgressBar } from '../../src/commands/progress-bar.ts';
import { type Line, readLines } from '../../src/json/lines.ts';
import { toPrintable } from '../../src/lib/printable.ts';
import type { Decision } from '../../src/plan-files/decide.ts';
import { userPath } from '../user-path.ts';
import type { Declarer } from './declarer.ts';
import { resolveExchanges } from './exchange.ts';
import { Failures } from './failures.ts';
import { beginning, openJournal, type Position } from './journal.ts';
import { toLines } from './lines.ts';
import type { ImportOptions } from './options.ts';
import { openSource, PlanFile, warnIfCut } from './read-plans.ts';
import { type Connection, sendAll } from './send-all.ts';
import { type Answer, maxLineBytes, Sender } from './sender.ts';

const saveEveryMs = 1_000;

type Transfer = ReturnType<typeof openTransfer>;

/** The plans of tables. */
interface ConvertedTable {
  readonly decisions: AsyncIterable<Decision>;
  /** What the plans depend on besides the files. */
  readonly conversion: string;
}

/** Opens an import with its progress. Without a path, it reads standard input. */
function openTransfer(
  instance: Instance,
  paths: readonly string[],
  target: { readonly url: string; readonly existing: 'keep' | 'replace' },
  bar: ProgressBar,
  table: ConvertedTable | undefined,
) {
  const [path] = paths;
  const conversion = table?.conversion;
  const journal = path === undefined ? undefined : openJournal(instance, paths, target, conversion);
  const begin = journal?.position ?? beginning;
  const failures = new Failures(
    path === undefined ? userPath('import.failed.ndjson') : `${path}.failed.ndjson`,
    begin.failedBytes,
    table !== undefined,
  );
  const total = path === undefined || table !== undefined ? undefined : statSync(path).size;
  if (begin.lines > 0) bar.say(`Resuming after line ${begin.lines}.`);

  let position: Position = begin;
  const beganMs = performance.now();
  let savedAtMs = beganMs;
  const describe = (): string => {
    const { lines, outcomes } = position;
    const rate = Math.round(((lines - begin.lines) * 1_000) / Math.max(performance.now() - beganMs, 1));
    const counts = Object.entries(outcomes).map(([outcome, count]) => `${count} ${outcome}`);
    return [`${lines} ${table === undefined ? 'lines' : 'plans'}`, `${rate}/s`, ...counts].join('  ');
  };
  const onAnswer = (line: Line, answer: Answer): void => {
    const number = begin.lines + line.number;
    const outcome = answer.outcome ?? 'failed';
    if (outcome === 'failed') failures.add(number, line, answer);
    position = {
      offset: begin.offset + line.end,
      lines: number,
      failedBytes: failures.bytes,
      outcomes: { ...position.outcomes, [outcome]: (position.outcomes[outcome] ?? 0) + 1 },
    };
    bar.at({ done: plans.readBytes, total, text: describe() });
    if (performance.now() - savedAtMs < saveEveryMs) return;
    savedAtMs = performance.now();
    journal?.save(position);
  };
  const plans = new PlanFile(openSource(path), begin.offset, maxLineBytes);
  return {
    isResumable: journal !== undefined,
    failures,
    plans,
    sender: new Sender(
      table === undefined ? plans.lines() : toLines(table.decisions, begin.offset),
      onAnswer,
    ),
    position: () => position,
    /** Counts lines that had failed, and then had these outcomes. */
    recount(resolved: readonly string[]): void {
      const { failed = 0, ...others } = position.outcomes;
      const outcomes: Record<string, number> = others;
      for (const outcome of resolved) outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
      const left = failed - resolved.length;
      position = {
        ...position,
        failedBytes: failures.bytes,
        outcomes: left > 0 ? { ...outcomes, failed: left } : outcomes,
      };
    },
    close(finished: boolean): void {
      // For tables, the report says why nothing was sent.
      if (position.lines > 0 || table === undefined) bar.say(describe());
      bar.end();
      if (finished) journal?.remove();
      else journal?.save(position);
    },
  };
}

/** Sends all plans, then the declarations, and says what failed. Returns the exit code. */
export async function transfer(
  paths: readonly string[],
  { instance, api, signal, replace }: ImportOptions,
  bar: ProgressBar,
  declarer: Declarer,
  table?: ConvertedTable,
): Promise<number> {
  const target = { url: api.url, existing: replace ? 'replace' : 'keep' } as const;
  const opened = openTransfer(instance, paths, target, bar, table);
  const { sender, failures, plans, position, close } = opened;
  const connection: Connection = {
    ...api,
    signal,
    target: { ...target, isStrict: table !== undefined },
    say: (text) => bar.say(text),
  };
  let finished = false;
  try {
    finished = await sendAll(sender, connection);
    if (finished && replace) finished = await resolveFailed(opened, connection);
  } finally {
    close(finished);
  }
  if (!finished) {
    console.error(opened.isResumable ? 'Interrupted. Run the command again to resume.' : 'Interrupted.');
    return 130;
  }
  await declarer.declareAll();
  sender.keepToken(declarer.token);
  if (sender.token !== undefined && position().lines > 0)
    console.error(`To find these plans at once, send the header Change-Token: ${sender.token}.`);
  const { failed = 0 } = position().outcomes;
  for (const reason of failures.reasons) console.error(toPrintable(reason));
  if (failed > 0) console.error(`${failed} lines failed. See ${failures.path}.`);
  return warnIfCut(plans) || failed > 0 ? 1 : 0;
}

/**
 * Writes the lines that failed because their objects belonged to other plans of the file. Returns false when interrupted.
 */
async function resolveFailed(
  { failures, recount, sender: first }: Transfer,
  connection: Connection,
): Promise<boolean> {
  const failed = failures.read();
  let finished = true;
  const answers = await resolveExchanges(failed, async (texts) => {
    const found: Answer[] = [];
    const lines = readLines(new Blob([texts.join('\n')]).stream().getReader(), maxLineBytes);
    const sender = new Sender(lines, (_, answer) => found.push(answer));
    finished &&= await sendAll(sender, connection);
    first.keepToken(sender.token);
    return found;
  });
  if (answers.size === 0) return finished;
  const known = failed.map((line) => ({ ...line, ...answers.get(line.line), line: line.line }));
  failures.replace(known.filter(({ outcome }) => outcome === undefined));
  recount(known.flatMap(({ outcome }) => outcome ?? []));
  return finished;
}

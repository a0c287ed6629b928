import { parseArgs } from 'node:util';
import { withStore } from '../roles/engines.ts';
import type { Store } from '../store/connection.ts';
import {
  dropDeadLetter,
  letterQueues,
  listDeadLetters,
  readDeadLetter,
  redriveDeadLetter,
  redriveDeadLetters,
  type StoredDeadLetter,
} from '../store/dead-letters.ts';
import { exitCodes, type OneShot, UsageError } from './one-shot.ts';

const pageLetters = 500;

const usage = `bun src/main.ts dead-letters list [--queue search|history] [--json]
bun src/main.ts dead-letters show ID
bun src/main.ts dead-letters redrive ID
bun src/main.ts dead-letters redrive --all [--queue search|history]
bun src/main.ts dead-letters drop ID

Lists, redrives or drops messages that failed after all retries. See docs/operations.md.

Arguments:
  list     List the dead letters, oldest first.
  show     Print a dead letter and its message as JSON.
  redrive  Write the plan of one dead letter, or of all, again.
  drop     Delete a dead letter for good.

Options:
  --all         Redrive every dead letter.
  --queue NAME  Only dead letters of this queue: search or history.
  --json        Print one JSON object per line.
  --help        Show this help.

Exit codes: 0 success, 1 no such dead letter, 2 invalid options, 3 Redis is unreachable.

Examples:
  bun src/main.ts dead-letters list --queue search
  bun src/main.ts dead-letters redrive 2c26b46b68ffc68ff99b453c1d304134
  bun src/main.ts dead-letters redrive --all`;

/** The command `dead-letters`: the API's operations on dead letters, for operators without a token. */
export const deadLetters: OneShot = {
  usage,
  async run(config, args) {
    const work = readWork(args);
    return (await withStore(config, work)) ? exitCodes.success : exitCodes.failure;
  },
};

/** The action of the command. Returns false if there is no such dead letter. */
type Work = (store: Store) => Promise<boolean>;

function readWork(args: readonly string[]): Work {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      all: { type: 'boolean', default: false },
      json: { type: 'boolean', default: false },
      queue: { type: 'string' },
    },
  });
  const [command = '', id, ...more] = positionals;
  const { all, json, queue } = values;
  if (more.length > 0) throw new UsageError(`Give one id only. Unexpected: ${more.join(' ')}.`);
  if (queue !== undefined && !letterQueues.some((name) => name === queue)) {
    throw new UsageError(`Unknown queue: ${queue}. Use ${letterQueues.join(' or ')}.`);
  }
  if (command === 'list' && id === undefined && !all) return (store) => list(store, queue, json);
  if (command === 'redrive' && all && id === undefined) return (store) => redriveAll(store, queue);
  const works = { show, redrive, drop: dropDeadLetter } as const;
  if (!Object.hasOwn(works, command) || id === undefined || all || json || queue !== undefined) {
    throw new UsageError('Give an action and the id of a dead letter.');
  }
  // Object.hasOwn has checked the name.
  const work = works[command as keyof typeof works];
  return async (store) => {
    const result = await work(store, id);
    if (result === true) return true;
    if (result === 'unreadable') {
      console.error(`The message of the dead letter ${id} is unreadable, so it can only be dropped.`);
      return false;
    }
    console.error(`There is no dead letter ${id}. It may have been redriven or dropped.`);
    return false;
  };
}

async function list(store: Store, queue: string | undefined, json: boolean): Promise<boolean> {
  for (let after = '0'; ; ) {
    const letters = await listDeadLetters(store, queue, after, pageLetters);
    // Standard output has one dead letter per line, for other programs.
    if (after === '0' && !json) console.error(letters.length > 0 ? headings : 'There are no dead letters.');
    for (const letter of letters) console.log(json ? JSON.stringify(letter) : toLine(letter));
    const last = letters.at(-1);
    if (last === undefined) return true;
    after = last.number;
  }
}

async function show(store: Store, id: string): Promise<boolean> {
  const letter = await readDeadLetter(store, id);
  if (letter !== undefined) console.log(JSON.stringify(letter, undefined, 2));
  return letter !== undefined;
}

async function redrive(store: Store, id: string): Promise<boolean | 'unreadable'> {
  const letter = await redriveDeadLetter(store, id);
  return letter === 'unreadable' ? letter : letter !== undefined;
}

async function redriveAll(store: Store, queue: string | undefined): Promise<boolean> {
  console.log(`Dead letters that will be sent again: ${await redriveDeadLetters(store, queue)}`);
  return true;
}

const headings = `${'id'.padEnd(32)}  ${'last attempt'.padEnd(24)}  queue  attempts  plan  reason`;

function toLine({ id, queue, plan, attempts, lastMs, reason }: StoredDeadLetter): string {
  const what = [id, new Date(lastMs).toISOString(), queue, `${attempts}×`, plan ?? '-'];
  return `${what.join('  ')}  ${reason}`;
}

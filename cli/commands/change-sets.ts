import { describeCounts } from '../../files/change-sets/describe.ts';
import { type ChangeSet, listChangeSets, type Send, type Written } from '../../files/change-sets/history.ts';
import { type Listed, readUndone, toKey, toListed, type Undone } from '../../files/change-sets/undone.ts';
import { chooseInstance } from '../../local/instance.ts';
import { defineCommand, UsageError } from '../../src/commands/command.ts';
import { toPrintable } from '../../src/lib/printable.ts';
import { onInterrupt } from '../../src/lib/terminal/interrupt.ts';
import { table } from '../../src/lib/terminal/print.ts';
import { program } from '../../src/lib/terminal/program.ts';
import { findWrites } from '../change-sets/find-writes.ts';
import { type Api, get, toSend } from '../import/api.ts';
import { apiOptions, openApi } from './api-options.ts';

export const changeSets = defineCommand(
  'change-sets',
  'list imports, saves, and other changes',
  {
    purpose:
      'Lists the newest 200 change sets, such as imports and saves of the plan sheet, with the number of plan variants that each one wrote. Times are in UTC.',
    operands: [['[id]', 'List the writes of this change set instead.']],
    options: {
      from: { value: 'TIME', text: 'Only change sets since this day or time, such as 2026-03-01.' },
      to: { value: 'TIME', text: 'Only change sets before this day or time, such as 2026-03-01T14:30.' },
      org: { value: 'ORG', text: 'Only those of this organization.' },
      json: { text: 'Print the list as JSON.' },
      ...apiOptions,
    },
    examples: ['change-sets', 'change-sets --from 2026-03-01', 'change-sets 5d1e08b2'],
  },
  async ({ values, operands: [id, ...others], env }) => {
    const { org, json } = values;
    const period = { from: toTime('from', values.from), to: toTime('to', values.to) };
    if (others.length > 0) throw new UsageError('Give at most one change set.');
    if (id !== undefined && (period.from ?? period.to) !== undefined)
      throw new UsageError('--from and --to apply only to the list of change sets.');
    const [api, signal] = [openApi(values, chooseInstance(env), env), onInterrupt()];
    const send = toSend(api, signal);
    if (id !== undefined) {
      const writes = await findWrites(send, id, org);
      console.log(json ? toJson(writes) : tabulateWrites(writes));
      if (!json) await reportUndone(send, id, writes);
      return 0;
    }
    if (await isHistoryBehind(api, signal))
      console.error('The history has not caught up yet, so the newest writes may be missing.');
    const { items, isComplete } = await listChangeSets(send, { org, ...period });
    if (json) console.log(toJson(items));
    else console.log(items.length === 0 ? 'Found no change sets.' : await tabulateSets(send, items));
    if (!isComplete) console.error(`There are more. To list older ones, add --to ${items.at(-1)?.lastAt}.`);
    return 0;
  },
);

/** Scripts often log their output, so it has no names. */
const toJson = (items: readonly object[]): string =>
  JSON.stringify(items.map((item) => ({ ...item, actorName: undefined, actorNames: undefined })));

async function reportUndone(send: Send, id: string, writes: readonly Written[]): Promise<void> {
  const { _org: org = '', at = '' } = writes[0] ?? {};
  const change = { id, org, at, writeCount: writes.length };
  const undone = (await readUndone(send, [change], toListed)).get(toKey(change));
  if (undone !== undefined) console.error(describeUndone(undone));
}

/** Waits for a few seconds until the history has every write so far. */
async function isHistoryBehind(api: Api, signal: AbortSignal): Promise<boolean> {
  const token = (await get(api, '/v1/manifest?limit=1', signal, [404, 503])).headers.get('change-token');
  if (token === null) return false;
  return !(await get(api, '/v1/revisions?limit=1', signal, [503], { 'change-token': token })).ok;
}

function toTime(option: string, text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  const [, day, time = '00:00', zone = 'Z'] =
    /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?)?$/.exec(text) ?? [];
  const parsed = new Date(`${day}T${time}${zone}`);
  // Dates accept February 30.
  if (day === undefined || !new Date(day).toJSON()?.startsWith(day) || Number.isNaN(parsed.getTime()))
    throw new UsageError(`Write --${option} like 2026-03-01 or 2026-03-01T14:30, not ${text}.`);
  return parsed.toISOString();
}

const showTime = (at: string): string => at.slice(0, 19).replace('T', ' ');

const toTable = (rows: readonly (readonly string[])[]): string =>
  table(rows.map((row) => row.map(toPrintable)));

async function tabulateSets(send: Send, sets: readonly ChangeSet[]): Promise<string> {
  const found = await readUndone(send, sets.map(toListed), toListed);
  const toName = (set: ChangeSet) => {
    const undone = found.get(toKey(toListed(set)));
    return [set.reason, undone && `(${describeUndone(undone)})`].filter(Boolean).join(' ');
  };
  const hasOrgs = new Set(sets.map(({ _org }) => _org)).size > 1;
  const rows = sets.map((set) => [
    set.changeSet,
    showTime(set.lastAt),
    (set.actorNames ?? set.actors).join(', ') + (hasOrgs ? ` (${set._org})` : ''),
    describeCounts(set),
    toName(set),
  ]);
  return toTable([['ID', 'Time (UTC)', 'By', 'Plan variants', 'Name'], ...rows]);
}

function describeUndone({ by, earlier = [], isWhole }: Undone<Listed>): string {
  const commands = [by, ...earlier].map(({ id }) => `${program} undo ${id} --write`);
  return `${isWhole ? 'Undone' : 'Partly undone'}. To redo it, run ${commands.join(', and then ')}`;
}

function tabulateWrites(writes: readonly Written[]): string {
  const rows = writes.map((write) => [
    showTime(write.at),
    write.operation,
    write.objectId,
    `${write.revision}`,
  ]);
  return toTable([['Time (UTC)', 'Write', 'Plan', 'Revision'], ...rows]);
}

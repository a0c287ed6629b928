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
import { defineCommand, exitCodes, UsageError, type Values } from './command.ts';
import { withStoreConfig } from './with-config.ts';

const pageLetters = 500;

const options = {
  all: { text: 'Redrive every dead letter.' },
  queue: { value: 'NAME', text: 'With list or redrive --all, only this queue: search or history.' },
  json: { text: 'With list, print one JSON object per line.' },
} as const;

/** The API's operations on dead letters, for operators without a token. */
export const deadLetters = defineCommand(
  'dead-letters',
  'list, redrive, or drop messages that could not be processed',
  {
    purpose:
      'Lists, redrives, or drops messages that failed after all retries. See docs/operate/troubleshoot.md.',
    usage: 'list|show ID|redrive ID|redrive --all|drop ID',
    operands: [
      ['list', 'List the dead letters, oldest first.'],
      ['show', 'Print a dead letter and its message as JSON.'],
      ['redrive', 'Retry one dead letter, or all of them.'],
      ['drop', 'Permanently delete a dead letter.'],
    ],
    options,
    exitCodes: '0 success, 1 no such dead letter, 2 invalid options, 3 Redis is unreachable.',
    examples: [
      'dead-letters list --queue search',
      'dead-letters redrive 2c26b46b68ffc68ff99b453c1d304134',
      'dead-letters redrive --all',
    ],
  },
  ({ values, operands, env }) => {
    const work = readWork(operands, values);
    return withStoreConfig(env, async (config) =>
      (await withStore(config, work)) ? exitCodes.success : exitCodes.failure,
    );
  },
);

/** The action of the command. Returns false if there is no such dead letter. */
type Work = (store: Store) => Promise<boolean>;

function readWork(operands: readonly string[], { all, json, queue }: Values<typeof options>): Work {
  const [command = '', id, ...more] = operands;
  if (more.length > 0) throw new UsageError(`Specify only one ID. Unexpected: ${more.join(' ')}.`);
  if (queue !== undefined && !letterQueues.some((name) => name === queue)) {
    throw new UsageError(`Unknown queue: ${queue}. Use ${letterQueues.join(' or ')}.`);
  }
  if (command === 'list' && id === undefined && !all) return (store) => list(store, queue, json);
  if (command === 'redrive' && all && id === undefined) return (store) => redriveAll(store, queue);
  const works = { show, redrive, drop: dropDeadLetter } as const;
  if (!Object.hasOwn(works, command) || id === undefined || all || json || queue !== undefined) {
    throw new UsageError('Specify an action and a dead letter ID.');
  }
  // Object.hasOwn has checked the name.
  const work = works[command as keyof typeof works];
  return async (store) => {
    const result = await work(store, id);
    if (result === true) return true;
    if (result === 'unreadable') {
      console.error(`The message in dead letter ${id} is unreadable, so it can only be dropped.`);
      return false;
    }
    console.error(`There is no dead letter ${id}. It may have been redriven or dropped.`);
    return false;
  };
}

async function list(store: Store, queue: string | undefined, json: boolean): Promise<boolean> {
  for (let after = '0'; ;) {
    const letters = await listDeadLetters(store, queue, after, pageLetters);
    // The heading goes to standard error, so that other programs get only one dead letter per line.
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

const headings = `${'id'.padEnd(32)}  ${'last attempt'.padEnd(24)}  queue  attempts  plan  organization  reason`;

function toLine({ id, queue, plan, org, attempts, lastMs, reason }: StoredDeadLetter): string {
  const what = [id, new Date(lastMs).toISOString(), queue, `${attempts}×`, plan ?? '-', org ?? '-'];
  return `${what.join('  ')}  ${reason}`;
}

import { mappingHash } from '../es/generation.ts';
import { describe } from '../handlers/operations/rebuilds.ts';
import { withStore } from '../roles/engines.ts';
import type { Store } from '../store/connection.ts';
import { mapRedisErrors } from '../store/errors.ts';
import {
  abandonRebuild,
  type Rebuild,
  type RebuildOutcome,
  type RebuildState,
  readRebuild,
  requestRebuild,
  toState,
} from '../store/indexing/rebuild.ts';
import { describePlan, namePlan } from '../store/name-plans.ts';
import { defineCommand, exitCodes } from './command.ts';
import { ProgressBar } from './progress-bar.ts';
import { withStoreConfig } from './with-config.ts';

const pollMs = 500;
/** If a rebuild has not begun by then, its consumer is probably not running. */
const beginsWithinMs = 10_000;

const labels: Readonly<Record<RebuildState, string>> = {
  wanted: 'waiting for a search consumer of this version',
  filling: 'plans written',
  auditing: 'plans written; comparing the index with Redis',
  swapping: 'replacing the old index',
  abandoning: 'removing the new index',
  ended: 'ended',
};

const verbs: Readonly<Record<RebuildOutcome, string>> = {
  finished: 'has finished',
  failed: 'has failed',
  abandoned: 'was abandoned',
};

export const rebuild = defineCommand(
  'rebuild',
  'rebuild the search index without downtime',
  {
    purpose:
      "Rebuilds the search index with this version's mapping and shows the progress. The search consumers do " +
      'the work. If a rebuild is already running, shows its progress. Ctrl-C stops the display, not the rebuild.',
    options: {
      abandon: { text: 'Cancel the running rebuild and keep the current index.' },
      json: { text: 'Print the result as JSON at the end.' },
    },
    exitCodes:
      '0 success, 1 the rebuild failed, 2 invalid options, 3 an engine is unreachable, 130 interrupted.',
    examples: ['rebuild', 'rebuild --abandon'],
  },
  ({ values: { abandon, json }, env }) =>
    withStoreConfig(env, (config, signal) =>
      withStore(config, async (store) => {
        const bar = new ProgressBar();
        try {
          const id = await (abandon ? end : begin)(store, bar);
          if (id === undefined) return exitCodes.failure;
          const ended = await follow(store, id, bar, signal);
          if (ended === undefined) return exitCodes.interrupted;
          await printResult(store, ended, json);
          return ended.outcome === (abandon ? 'abandoned' : 'finished')
            ? exitCodes.success
            : exitCodes.failure;
        } finally {
          bar.end();
        }
      }),
    ),
);

/** Returns the id of the rebuild to follow; undefined if another version's rebuild runs. */
async function begin(store: Store, bar: ProgressBar): Promise<string | undefined> {
  const { id, isNew } = await requestRebuild(store, mappingHash, 'bun src/main.ts rebuild');
  if (isNew) return id;
  const running = await readRebuild(store, id);
  if (running !== undefined && running.mapping !== mappingHash) {
    bar.say(
      `Rebuild ${id}, from another version of Planbase, is running. Wait for it to finish, or abandon it with --abandon.`,
    );
    return undefined;
  }
  bar.say(`Rebuild ${id} is already running.`);
  return id;
}

/** Returns the id of the rebuild that is being abandoned; undefined if none runs. */
async function end(store: Store, bar: ProgressBar): Promise<string | undefined> {
  const running = await readRebuild(store);
  if (running === undefined) {
    bar.say('No rebuild is running.');
    return undefined;
  }
  await mapRedisErrors(abandonRebuild(store, running.id, 'abandoned', 'abandoned by an operator'));
  return running.id;
}

/**
 * Shows the progress until the rebuild has ended; returns undefined on interruption. Throws if Redis has lost the
 * rebuild.
 */
async function follow(
  store: Store,
  id: string,
  bar: ProgressBar,
  signal: AbortSignal,
): Promise<Rebuild | undefined> {
  const hintAtMs = performance.now() + beginsWithinMs;
  let hasHinted = false;
  while (!signal.aborted) {
    const found = await readRebuild(store, id);
    if (found === undefined) throw new Error(`Redis has lost rebuild ${id}. Start it again.`);
    if (!found.runs) return found;
    const state = toState(found);
    const { total } = found;
    const done = total - Math.min(found.left, total);
    bar.at({ done, total, text: `${labels[state]}  ${done} of ${total}` });
    if (state === 'wanted' && !hasHinted && performance.now() >= hintAtMs) {
      hasHinted = true;
      bar.say(
        'No search consumer of this version has started it yet. Start one: bun src/main.ts search-consumer',
      );
    }
    await Bun.sleep(pollMs);
  }
  bar.say(
    `Rebuild ${id} is still running. Run the same command again to follow it, or abandon it with --abandon.`,
  );
  return undefined;
}

async function printResult(store: Store, ended: Rebuild, json: boolean): Promise<void> {
  if (json) {
    console.log(JSON.stringify(await describe(store, ended)));
    return;
  }
  const { id, outcome, generation, reason, total, beganMs, endedMs, rejections, tooManyRejections } = ended;
  const seconds = beganMs === undefined || endedMs === undefined ? 0 : (endedMs - beganMs) / 1_000;
  const why = outcome === 'finished' ? `: ${generation} is live` : `: ${reason}`;
  console.log(`Rebuild ${id} of ${total} plans ${verbs[outcome ?? 'failed']}${why}; ${seconds.toFixed(1)} s`);
  for (const rejection of rejections) {
    console.log(
      `rejected: ${describePlan(await namePlan(store, rejection.plan))} at ${rejection.revision}: ${rejection.reason}`,
    );
  }
  if (tooManyRejections) console.log('… and more');
}

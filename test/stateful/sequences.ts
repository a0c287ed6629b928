/**
 * Compares undo, import, erase, and recover with a model, in random histories with damage.
 *
 * Each seed is an organization. Seeds share a store, because its events take seconds: between two events, every
 * organization takes some actions. A seed has the same actions and events when it runs alone, but the organizations
 * use the same IDs, so its keys depend on the others.
 */
import { beforeAll, expect, test } from 'bun:test';
import { Turns } from '../../src/limits/turns.ts';
import { act, finishImports } from './actions.ts';
import { chooseEvents, loseWithClockAhead } from './events.ts';
import { Org, type Scenario } from './org.ts';
import { results } from './properties.ts';
import { Random } from './random.ts';
import { DamagedStore } from './store.ts';

const {
  PLANBASE_TEST_SEEDS: count,
  PLANBASE_TEST_SEED: seed,
  PLANBASE_TEST_EVERYTHING: isEverything,
} = process.env;
const first = count !== undefined || isEverything === '1' ? Number(seed ?? 0) : 0;
const seeds = Array.from({ length: Number(count ?? 4) }, (_, at) => first + at);
const seedsPerStore = 25;

async function runStore(number: number, own: readonly number[], scenario: Scenario) {
  await using cleanup = new AsyncDisposableStack();
  const store = cleanup.use(await DamagedStore.open());
  await store.start();
  const orgs = await Promise.all(own.map(async (each) => cleanup.use(await Org.open(store, each, scenario))));
  const forEach = async (work: (org: Org) => unknown) => {
    await Promise.all(orgs.map(work));
  };
  for (const event of chooseEvents(new Random(-1 - number))) {
    for (const org of orgs) org.log.push(`EVENT ${event.name}`);
    await event(store, forEach);
    await forEach(act);
  }
  await forEach(finishImports);
  await loseWithClockAhead(store, forEach);
}

/** Runs the sequences, and defines a test for each of the `properties`. */
export function testSequences(scenario: Scenario, properties: Record<string, string>) {
  beforeAll(
    async () => {
      const stores = [...Map.groupBy(seeds, (each) => Math.floor(each / seedsPerStore))];
      // A store mostly waits for its engines.
      const turns = new Turns(2);
      await Promise.all(stores.map(([number, own]) => turns.run('', () => runStore(number, own, scenario))));
      console.log(
        `Checks in ${seeds.length} seeds: ${[...results].map(([name, { checks }]) => `${name} ${checks}`).join(', ')}`,
      );
    },
    600_000 + 30_000 * seeds.length,
  );

  test.each(Object.entries(properties))('random sequences of actions keep the property %s: %s', (name) => {
    const { checks, failures } = results.get(name);
    const shortest = [...failures.values()].sort((a, b) => a.length - b.length).slice(0, 3);
    expect([...failures.keys()], shortest.join('\n\n')).toEqual([]);
    // Other seeds may happen to lack an action.
    if (first === 0 && seeds.length >= 4) expect(checks).toBeGreaterThan(0);
  });
}

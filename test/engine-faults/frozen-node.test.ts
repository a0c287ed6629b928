import { afterEach, expect } from 'bun:test';
import { testWithOwnNodes } from '../support/own-nodes.ts';
import { startPlanbase, waitMs } from '../support/own-planbase.ts';
import { control, elasticsearch, until } from '../support/planbase.ts';
import type { Plan } from '../support/plans.ts';

const planbase = await startPlanbase();

const everyMs = 250;
const nodes = ['es01', 'es02', 'es03'];
/** The frozen part of the instance. */
let frozen: string | undefined;

afterEach(async () => {
  if (frozen !== undefined) await control.kill(frozen, 'SIGCONT');
  frozen = undefined;
});

/** Waits until all nodes have joined the cluster, and the live index has its copies. */
async function untilGreen(): Promise<void> {
  await until('the cluster is green', waitMs, async () => {
    const health = await (await fetch(`${elasticsearch}/_cluster/health`)).json();
    const shards = await (
      await fetch(`${elasticsearch}/_cat/shards/${planbase.names.plans}?format=json`)
    ).json();
    return health.number_of_nodes === nodes.length && health.status === 'green' && shards.length > 1;
  });
}

testWithOwnNodes(
  'writes continue while a node of Elasticsearch is frozen, and become searchable without it',
  async () => {
    const master = (await (await fetch(`${elasticsearch}/_cat/master?h=node`)).text()).trim();
    const plans: Plan[] = [];
    const write = async () => plans.push(...(await planbase.createNew(1)));
    // The tests themselves use the first node.
    const node = nodes.slice(1).find((each) => each !== master) ?? '';
    await write();
    await planbase.expectProjected(plans);
    await untilGreen();
    await control.kill(node, 'SIGSTOP');
    frozen = node;
    const frozenAtMs = Date.now();
    // Bulks wait for the copies on the node until the others have removed it from the cluster.
    for (let i = 0; i < 40; i++, await Bun.sleep(everyMs)) await write();
    await planbase.untilAtRest();
    const gapMs = Date.now() - frozenAtMs;
    await control.kill(node, 'SIGCONT');
    frozen = undefined;
    // Until it knows that the others have removed it, the node answers from its old copies.
    await untilGreen();
    await write();
    await planbase.expectProjected(plans);
    expect(await planbase.deadLetters()).toEqual([]);
    console.log(`all writes were searchable ${(gapMs / 1_000).toFixed(1)} s after the node was frozen`);
  },
);

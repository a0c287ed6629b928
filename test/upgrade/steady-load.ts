/** One client that keeps writing and searching while an installation is changed, and notes every unexpected answer. */
import { planNumber } from '../support/plans.ts';
import { until } from '../support/until.ts';

/** The status is 0 if nothing has answered. */
export interface Answer {
  readonly status: number;
  readonly body: string;
}

/** Sends a request to the API, with these further options of curl. */
export type Send = (path: string, ...options: string[]) => Promise<Answer>;

/** The planType that the client gives each plan after it has created it. */
export const changedType = 'changed';

/** @param searched words in the names of stored plans, and the number of those plans, which each search must find */
export function startLoad(send: Send, searched: { readonly words: string; readonly count: number }) {
  const created: string[] = [];
  const changed: string[] = [];
  const failures: (Answer & { readonly request: string })[] = [];
  let rounds = 0;
  let isStopped = false;

  function check(request: string, answer: Answer, isExpected: boolean): boolean {
    if (!isExpected) failures.push({ request, ...answer });
    return isExpected;
  }

  async function write(): Promise<void> {
    const plan = planNumber(`load-${rounds}`);
    const creation = await send('/v1/plans', '--json', JSON.stringify(plan));
    if (!check('create', creation, creation.status === 201)) return;
    created.push(plan.objectId);
    const change = await send(
      `/v1/plans/${plan.objectId}`,
      ...['--request', 'PATCH', '--data', JSON.stringify({ planType: changedType })],
      ...['--header', 'content-type: application/merge-patch+json', '--header', 'if-match: *'],
    );
    if (check('change', change, change.status === 200)) changed.push(plan.objectId);
  }

  async function search(): Promise<void> {
    const hasAll = ({ status, body }: Answer, property: string) =>
      status === 200 && JSON.parse(body)[property].length === searched.count;
    const query = { match: { planName: searched.words } };
    const found = await send('/v1/search', '--json', JSON.stringify({ query }));
    check('search', found, hasAll(found, 'hits'));
    const listed = await send(`/v1/plans?q=${encodeURIComponent(searched.words)}`);
    check('list', listed, hasAll(listed, 'items'));
  }

  const running = (async () => {
    while (!isStopped) {
      await write();
      await search();
      rounds += 1;
      await Bun.sleep(200);
    }
  })();

  return {
    /** The IDs of the plans whose creation was confirmed. */
    created,
    /** The IDs of the plans whose change was confirmed. */
    changed,
    /** Returns the unexpected answers since the last call. */
    takeFailures: () => failures.splice(0),

    /** Waits until this many further rounds of writes and searches have ended, including the running one. */
    untilRounds(count: number): Promise<void> {
      const wanted = rounds + count;
      return until(`the client has ended ${count} more rounds`, 180_000, async () => rounds >= wanted);
    },

    async stop(): Promise<void> {
      isStopped = true;
      await running;
    },
  };
}

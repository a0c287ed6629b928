import { ProgressBar } from '../../src/commands/progress-bar.ts';
import { delay } from '../../src/lib/delay.ts';
import { type Api, get } from './api.ts';

const maxStandstillMs = 60_000;

/**
 * Waits until searches see everything that has been written so far, and shows the progress. Gives up with an
 * explanation if nothing moves for a minute.
 *
 * @param filter the parameters of a list that has the imported plans
 * @param total how many these are
 */
export async function untilSearchable(
  api: Api,
  filter: URLSearchParams,
  total: number,
  signal: AbortSignal,
): Promise<void> {
  const after = { 'change-token': await readPosition(api, signal) };
  /** Returns undefined if the API is busy, or has waited in vain for the change token. */
  const count = async (headers = {}): Promise<number | undefined> => {
    const response = await get(api, `/v1/plans?${filter}&limit=1&include=total`, signal, [429, 503], headers);
    return response.ok ? ((await response.json()) as { total: number }).total : undefined;
  };
  const bar = new ProgressBar();
  try {
    const first = { done: (await count()) ?? 0, atMs: performance.now() };
    let last = first;
    while (performance.now() - last.atMs < maxStandstillMs) {
      const found = await count(after);
      if (found !== undefined)
        return bar.say(`${format(found)} ${found === 1 ? 'plan is' : 'plans are'} searchable.`);
      const done = (await count()) ?? last.done;
      if (done !== last.done) last = { done, atMs: performance.now() };
      const leftS = ((total - done) * (last.atMs - first.atMs)) / (done - first.done) / 1_000;
      const left = leftS > 0 ? `, about ${Math.ceil(leftS)} s left` : '';
      bar.at({ done, total, text: `${format(done)} of ${format(total)} plans searchable${left}` });
      await delay(1_000, signal);
    }
    bar.say(
      `Stopped waiting: searches have found ${format(last.done)} plans for a minute, and some changes are not ` +
        'indexed yet. GET /v1/pipeline shows how many are left.',
    );
  } finally {
    bar.end();
  }
}

/** An export begins at the newest change. */
async function readPosition(api: Api, signal: AbortSignal): Promise<string> {
  const { headers, body } = await get(api, '/v1/exports', signal);
  await body?.cancel();
  return headers.get('change-token') ?? '';
}

const format = (count: number) => count.toLocaleString('en-US');

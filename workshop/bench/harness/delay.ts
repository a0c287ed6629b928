import { type Api, call } from '../../../local/api.ts';

const pauseMs = 2;

/** Times `work`, and the slowest of the requests that another caller sends to the same process meanwhile. */
export async function measureDelay<Result>(api: Api, work: () => Promise<Result>) {
  const beganMs = performance.now();
  let tookMs: number | undefined;
  let slowestMs = 0;
  const probe = async () => {
    while (tookMs === undefined) {
      const sentMs = performance.now();
      await call(api, 'GET', '/livez');
      slowestMs = Math.max(slowestMs, performance.now() - sentMs);
      await Bun.sleep(pauseMs);
    }
  };
  const working = work().finally(() => {
    tookMs = performance.now() - beganMs;
  });
  const [result] = await Promise.all([working, probe()]);
  return { result, tookMs: tookMs ?? 0, slowestMs };
}

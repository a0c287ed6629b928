import { startRedisGroup } from '../support/redis-group.ts';
import { until } from '../support/until.ts';

/** Starts Redis servers and Sentinels with their real timers, and two clients that keep writing. */
export async function startScene() {
  const group = await startRedisGroup({ isTimed: true });
  const { confirmed } = group;
  let isWriting = true;
  const writers = [1, 2].map(async () => {
    for (; isWriting; await Bun.sleep(50)) await group.write();
  });

  return {
    ...group,
    group,
    async untilWritesGoOn(): Promise<void> {
      const count = confirmed.length + 10;
      await until('further writes are confirmed', 60_000, async () => confirmed.length >= count);
    },

    async untilReplaced(former) {
      await until(
        'another server is the primary',
        60_000,
        async () => (await group.findPrimary()) !== former,
      );
      return group.findPrimary();
    },

    /** Breaks a replica's link until the returned function is called. */
    async cutLink(replica) {
      await replica.set('masterauth', 'wrong');
      await replica.ask('client', 'kill', 'type', 'master');
      return () => replica.set('masterauth', 'first');
    },

    untilPaused: (kind: string) =>
      until(`the pause is of the kind "${kind}"`, 120_000, async () => group.guard.pause?.kind === kind),

    async [Symbol.asyncDispose]() {
      isWriting = false;
      await group[Symbol.asyncDispose]();
      await Promise.all(writers);
    },
  };
}

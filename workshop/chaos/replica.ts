import { Follower } from '../../docs/follower.ts';
import type { Api } from '../../local/api.ts';
import type { Versions } from '../journal/plans.ts';

const everyMs = 500;

/**
 * Maintains a copy of an organization's plans by export and feed, during all faults. Returns a function that fetches the
 * last changes and returns the plans; call it when nothing is pending.
 */
export function keepReplica({ url, token }: Api): () => Promise<Versions> {
  const follower = new Follower(url, token);
  let finished = false;
  const follow = async () => {
    for (let begun = false; !finished; await Bun.sleep(everyMs)) {
      try {
        if (begun) await follower.catchUp();
        else await follower.begin();
        begun = true;
      } catch {
        // Retry from the same position.
      }
    }
  };
  const following = follow();
  return async () => {
    finished = true;
    await following;
    await follower.catchUp();
    return new Map([...follower.plans.values()].map((text) => [JSON.parse(text).objectId, { text }]));
  };
}

import { groupSettings, type Server } from './server.ts';
import type { Survey } from './survey.ts';

/** Returns a locked replica whose link is down. Its position is given by replication ID. */
export function replica(address: string, position: Server['position'], more: Partial<Server> = {}): Server {
  const offsets = Object.values(position);
  return {
    address,
    id: address,
    position,
    number: Math.max(0, ...offsets) * 1_000_000,
    hasKeys: offsets.length > 0,
    upstream: { host: 'a', port: '1', isLinked: false, downS: 1 },
    replicas: [],
    isAskedForCopy: false,
    isBusy: false,
    tooOld: undefined,
    stream: undefined,
    askedMs: 0,
    ...more,
    settings: {
      ...groupSettings,
      'replica-priority': '100',
      appendonly: 'yes',
      appendfsync: 'always',
      ...more.settings,
    },
  };
}

export const linked = { upstream: { host: 'a', port: '1', isLinked: true, downS: -1 } };

/** Returns a survey in which the first server is the primary, and all other replicas follow it or wait for its copy. */
export function toSurvey([first, ...others]: readonly [Server, ...Server[]], absent: string[] = []): Survey {
  const replicas = others.flatMap(({ address, upstream }) =>
    upstream ? [{ address, isWaiting: !upstream.isLinked, isFollowing: upstream.isLinked }] : [],
  );
  const isAskedForCopy = first.isAskedForCopy || replicas.some(({ isWaiting }) => isWaiting);
  const primary = { ...first, upstream: undefined, replicas, isAskedForCopy };
  return {
    primary,
    hasSentinel: true,
    primaryDownS: 0,
    isSplit: false,
    servers: [primary, ...others],
    absent: absent.map((address) => ({ address, reason: 'no answer' })),
  };
}

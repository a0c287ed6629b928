/** Decides what a group needs, given a survey. `guard.ts` carries it out. */
import { hasPosition, isComplete } from './position.ts';
import { isLinked, listWrongSettings, lockedDelayS, type Server } from './server.ts';
import type { Survey } from './survey.ts';

export type Action =
  /** Give a server the group's settings. */
  | { readonly kind: 'lock'; readonly server: Server }
  /** Let a primary give copies. If a replica is its proof, that must first acknowledge it once more. */
  | { readonly kind: 'allow'; readonly server: Server; readonly proof: 'replica' | 'position' }
  | { readonly kind: 'rank'; readonly server: Server; readonly priority: number }
  /** Make a replica forget how long its link has been down. */
  | { readonly kind: 'refresh'; readonly server: Server }
  /** Ask the Sentinels to replace the primary. */
  | { readonly kind: 'replace' };

/**
 * Added to the priority of a server that lacks writes, so that the Sentinels prefer another. Any process can take it
 * off again, because no operator's own priority is that high.
 */
const penalty = 1_000_000;
/**
 * The Sentinels pass over a replica whose link went down more than ten times `down-after-milliseconds`, or 15 seconds,
 * before the primary did. Making it forget that costs a full copy, so it is done only then.
 */
const longDownS = 10;

const readPriority = ({ settings }: Server) => Number(settings['replica-priority']);

/** Until this version has written to them, the servers may still belong to one that would never open the lock. */
export const isGuarded = ({ servers }: Survey): boolean =>
  servers.some(
    (server) => hasPosition(server) || server.settings['repl-diskless-sync-delay'] === lockedDelayS,
  );

export function decide(survey: Survey): Action[] {
  const { servers } = survey;
  if (!isGuarded(survey)) return [];
  const forCopies = servers.flatMap((server): Action[] => {
    const proof = findProof(server, servers);
    if (proof !== undefined) return [{ kind: 'allow', server, proof }];
    return listWrongSettings(server).length > 0 ? [{ kind: 'lock', server }] : [];
  });
  return [...forCopies, ...decideElection(survey)];
}

/** Returns why a primary may give a copy now; undefined if it may not, or if nothing waits for one. */
function findProof(primary: Server, servers: readonly Server[]): 'replica' | 'position' | undefined {
  const waiting = primary.replicas.filter(({ isWaiting }) => isWaiting).map(({ address }) => address);
  if (primary.upstream !== undefined || primary.isBusy || !primary.isAskedForCopy) return undefined;
  if (isLinked(primary)) return 'replica';
  // Any other server could be confirming writes right now.
  const witnesses = servers.filter(
    ({ address, upstream }) => waiting.includes(address) && upstream?.isLinked === false,
  );
  return isComplete(primary, witnesses) ? 'position' : undefined;
}

/** Returns the servers that have every confirmed write. */
export function listComplete(servers: readonly Server[]): Server[] {
  const listOthers = (server: Server) => servers.filter((other) => other !== server);
  return servers.filter((server) => isComplete(server, listOthers(server)));
}

export const isPromotable = (server: Server): boolean => readPriority(server) !== 0;

/** Helps the Sentinels to a primary that is complete. This only shortens pauses: any promotion is safe. */
function decideElection({ primary, servers, primaryDownS, isSplit }: Survey): Action[] {
  const rank = (server: Server, isLacking: boolean): Action[] => {
    const priority = (readPriority(server) % penalty) + (isLacking ? penalty : 0);
    return isPromotable(server) && priority !== readPriority(server)
      ? [{ kind: 'rank', server, priority }]
      : [];
  };
  if (servers.some(isLinked)) return servers.filter(isLinked).flatMap((server) => rank(server, false));
  const complete = listComplete(servers);
  if (primary !== undefined && primary.upstream === undefined && complete.includes(primary)) return [];
  // A former primary becomes a candidate once the Sentinels have made it a replica.
  const successors = complete.filter((server) => isPromotable(server) && server.upstream !== undefined);
  if (successors.length === 0) return [];
  const preparations = [
    ...servers.flatMap((server) => rank(server, !complete.includes(server))),
    ...successors
      .filter(({ upstream }) => (upstream?.downS ?? 0) >= primaryDownS + longDownS)
      .map((server): Action => ({ kind: 'refresh', server })),
  ];
  if (preparations.length > 0) return preparations;
  // The Sentinels replace a primary that is down by themselves, unless they are split, and so have no quorum.
  const isNeeded = primary === undefined ? isSplit : !complete.includes(primary);
  return isNeeded ? [{ kind: 'replace' }] : [];
}

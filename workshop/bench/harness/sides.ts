/**
 * Gives each side of a comparison a store of its own on the same engines, because a commit may refuse the store or the
 * index that another one has written.
 */
import { Names } from '../../../src/names.ts';
import type { Place } from '../bench.ts';
import { ownRoot, startRole } from './processes.ts';
import { type Pair, takeTurn } from './turns.ts';

/** Returns the place in which a checkout has its store with this name. Nothing runs on that store yet. */
export function toSide(place: Place, root: string, name = place.names.scope): Place {
  const names = new Names(root === ownRoot ? name : `other-${name}`);
  return { ...place, root, names, env: { ...place.env, NAME_PREFIX: names.scope } };
}

/** Returns the instance itself, and a place in which the other commit runs the same roles on its own store. */
export function startSides(place: Place, roots: Pair<string>): Promise<Pair<Place>> {
  return takeTurn(roots, (root) => (root === ownRoot ? Promise.resolve(place) : startOtherSide(place, root)));
}

async function startOtherSide(place: Place, root: string): Promise<Place> {
  const side = toSide(place, root);
  // The instance's search consumers have numbers.
  const roles = place.processes
    .map(({ name }) => name.replace(/-\d+$/, ''))
    .filter((name) => ['relay', 'search-consumer', 'history-consumer'].includes(name));
  const [api] = await Promise.all([startRole(side, 'api'), ...roles.map((role) => startRole(side, role))]);
  return { ...side, apiUrl: api.url };
}

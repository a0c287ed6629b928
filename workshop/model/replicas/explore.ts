import { findLost, initialState, listSteps, type Model, type State } from './steps.ts';

const orders = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
];

/** Returns the same key for states that differ only in the order of the servers. */
function toKey({ servers, writes, confirmed, hasLostDisk }: State): string {
  const texts = servers.map(
    ({ memory, oldFile, isLinked, id, mayCopy }) => `${memory} ${oldFile} ${+isLinked}${id ?? 0}${+mayCopy}`,
  );
  const [first] = orders
    .map((order) => order.map((at) => `${texts[at]} ${order.indexOf(servers[at]?.follows ?? -1)}`).join('|'))
    .sort();
  return `${first} ${writes} ${confirmed} ${+hasLostDisk}`;
}

interface Visit {
  readonly state: State;
  readonly step: string;
  readonly previous?: Visit;
}

const listPath = ({ step, previous }: Visit): string[] => (previous ? [...listPath(previous), step] : []);

/** Explores all states, breadth first. Returns their number, and the shortest path to a lost write if there is one. */
export function explore(model: Model): { readonly states: number; readonly loss?: readonly string[] } {
  const visits = new Map<string, Visit>([[toKey(initialState), { state: initialState, step: '' }]]);
  // This loop also gets the visits that it adds.
  for (const visit of visits.values()) {
    const lost = findLost(visit.state);
    if (lost !== undefined)
      return { states: visits.size, loss: [...listPath(visit), `write ${lost} is lost`] };
    for (const [step, state] of listSteps(visit.state, model)) {
      const key = toKey(state);
      if (!visits.has(key)) visits.set(key, { state, step, previous: visit });
    }
  }
  return { states: visits.size };
}

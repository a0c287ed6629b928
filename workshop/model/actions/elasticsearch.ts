import type { Action } from '../action.ts';
import { at } from '../at.ts';
import { type Bounds, generationCount, objectCount } from '../bounds.ts';
import { generationName, objectName } from '../format.ts';
import { after } from '../numbers.ts';
import { empty, exists } from '../search-index.ts';
import type { Place, State } from '../state.ts';

/** All places in Elasticsearch: an object in a shard of a generation. */
const places = (bounds: Bounds): readonly number[] => [
  objectCount(bounds),
  bounds.shards,
  generationCount(bounds),
];

const placeAt = ({ generations }: State, object: number, shard: number, generation: number): Place =>
  at(at(at(generations, generation).places, shard), object);

/** Somebody repairs the mapping, so that the index accepts content that it rejected before. */
export const repair: Action = {
  name: 'elasticsearch.repair',
  when: ({ refusals }) => refusals > 0,
  apply(state) {
    if (state.isMappingFixed === 1 || state.refusalsLeft > 0) return false;
    state.isMappingFixed = 1;
    return true;
  },
  describe: () => 'the mapping is repaired: nothing is refused any more',
};

/** Somebody writes or removes a document without an external version. Elasticsearch increments its version. */
export const tamper: Action = {
  name: 'elasticsearch.tamper',
  when: ({ tampers }) => tampers > 0,
  choices: (bounds) => [2, ...places(bounds)],
  apply(state, [removes, ...position]) {
    const place = placeAt(state, ...position);
    if (state.tampersLeft === 0 || place.owner === 0 || place.version % 2 === 1) return false;
    state.tampersLeft--;
    place.version = after(place.version);
    if (removes === 1) place.owner = 0;
    return true;
  },
  describe: (_before, _after, [removes, object], { bounds }) =>
    `somebody ${removes === 1 ? 'removes' : 'changes'} ${objectName(object, bounds)}`,
};

/** Somebody removes the live index, and so the alias. */
export const wipe: Action = {
  name: 'elasticsearch.wipe',
  when: ({ wipes }) => wipes > 0,
  apply(state) {
    const { live } = state.redis;
    if (state.wipesLeft === 0 || state.alias !== live || !exists(state, live)) return false;
    state.wipesLeft--;
    empty(state, live, false);
    return true;
  },
  describe: () => 'somebody removes the live index',
};

/** Somebody removes the history index. A new one exists at once, because any process that misses it creates it. */
export const wipeHistory: Action = {
  name: 'elasticsearch.wipeHistory',
  when: ({ historyWipes }) => historyWipes > 0,
  apply(state) {
    if (state.historyWipesLeft === 0) return false;
    state.historyWipesLeft--;
    state.historyIndex++;
    state.historyStored = 0;
    state.unnoticed = 1;
    for (const change of state.redis.changes) if (change.trimmed === 1) change.lost = 1;
    return true;
  },
  describe: (_before, after) => `somebody removes the history's index; number ${after.historyIndex} is made`,
};

/** Elasticsearch forgets a deletion, after `index.gc_deletes` or when a node restarts. */
export const forgetDeletes: Action = {
  name: 'elasticsearch.forgetDeletes',
  when: ({ forgetsDeletes }) => forgetsDeletes,
  choices: places,
  apply(state, [object, shard, generation]) {
    const place = placeAt(state, object, shard, generation);
    if (place.owner !== 0 || place.version === 0) return false;
    place.version = 0;
    return true;
  },
  describe(_before, _after, [object, , generation], { bounds }) {
    const where = bounds.rebuilds > 0 ? ` in ${generationName(generation + 1)}` : '';
    return `Elasticsearch forgets that ${objectName(object, bounds)} was deleted${where}`;
  },
};

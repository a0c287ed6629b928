import type { Action, Choice, Model } from '../action.ts';
import { at } from '../at.ts';
import { type Bounds, generationCount, isAheadPossible, objectCount } from '../bounds.ts';
import { consumerName, numberName, objectName, planName } from '../format.ts';
import { has, mayHave } from '../plans.ts';
import { exists, findPlace, put, remove } from '../search-index.ts';
import { type InFlight, type State, stages } from '../state.ts';
import { targetGenerations } from './consumer-read.ts';
import { tryAgain } from './in-flight.ts';

/** A single document of the bulk. */
interface Part {
  readonly slot: number;
  readonly object: number;
}

/** Returns the document that a choice is about; undefined for the whole bulk. */
const toPart = ([, , object, generation]: Choice, bounds: Bounds): Part | undefined =>
  bounds.bulkByDocument ? { slot: generation + 1, object } : undefined;

/** Whether the bulk can be sent: the plan was read and, for a repair, searched in the index. */
const isReady = (inFlight: InFlight): boolean =>
  inFlight.stage === stages.reading &&
  !isAheadEarly(inFlight) &&
  (inFlight.token === 0 || inFlight.looked === 1);

/**
 * Step 3: writes the objects of the tree, and removes the leaving ones and those that the repair found. A bulk is not a
 * transaction, so two plans in one bulk behave like two bulks, and each plan has its own here.
 */
export const bulk: Action = {
  name: 'consumer.bulk',
  choices: (bounds) => [
    bounds.consumers,
    bounds.plans,
    ...(bounds.bulkByDocument ? [objectCount(bounds), generationCount(bounds)] : []),
  ],
  apply(state, choice, model) {
    const { bounds } = model;
    const [c, p] = choice;
    const part = toPart(choice, bounds);
    const inFlight = at(at(state.consumers, c).inFlight, p);
    if (!isReady(inFlight)) return false;
    if (!targetGenerations(inFlight).every((slot) => exists(state, slot))) {
      // A missing index counts as a failure: start again with the read.
      if (model.rules.readAgain) tryAgain(inFlight);
      return true;
    }
    if (part !== undefined && !isUnsent(p, inFlight, part, bounds)) {
      // An empty bulk is complete at once.
      const isFirst = part.slot === 1 && part.object === 0;
      if (!isFirst || !isSent(p, inFlight, bounds)) return false;
    }
    send(state, p, inFlight, part, model);
    if (isSent(p, inFlight, bounds)) {
      inFlight.stage = bounds.refreshes ? stages.written : stages.refreshed;
      forgetContent(inFlight);
    }
    return true;
  },
  describe(before, after, choice, { bounds }) {
    const [c, p] = choice;
    const part = toPart(choice, bounds);
    const read = at(at(before.consumers, c).inFlight, p);
    if (!targetGenerations(read).every((slot) => exists(before, slot)))
      return `${consumerName(c)} misses a generation, and will try again`;
    const inFlight = at(at(after.consumers, c).inFlight, p);
    const refused = inFlight.refused === 1 ? ', of which a part is refused' : '';
    const name = part === undefined ? '' : ` (of it ${partName(part, bounds)})`;
    return `${consumerName(c)} writes ${planName(p)} at ${numberName(read.revision)}${refused}${name}`;
  },
};

/** The bulk fails after some of its documents were written, or, without `bulkByDocument`, after all were. */
export const failBulk: Action = {
  name: 'consumer.bulk',
  when: ({ bulkFails }) => bulkFails,
  choices: ({ consumers, plans }) => [consumers, plans],
  apply(state, [c, p], model) {
    const { bounds } = model;
    const inFlight = at(at(state.consumers, c).inFlight, p);
    if (!isReady(inFlight)) return false;
    if (!bounds.bulkByDocument && targetGenerations(inFlight).every((slot) => exists(state, slot)))
      send(state, p, inFlight, undefined, model);
    if (model.rules.readAgain) tryAgain(inFlight);
    else inFlight.sent = 0;
    return true;
  },
  describe(before, _after, [c, p], { bounds }) {
    const revision = numberName(at(at(before.consumers, c).inFlight, p).revision);
    const landed = bounds.bulkByDocument ? '' : ', which has landed all the same';
    return `${consumerName(c)} gets no answer to its bulk of ${planName(p)} at ${revision}${landed}`;
  },
};

/** Clears fields that are no longer needed, which would make equal states differ. */
function forgetContent(inFlight: InFlight): void {
  inFlight.leaving.fill(0);
  for (const found of inFlight.found) found.fill(0);
  inFlight.tree = 0;
  inFlight.horizon = 0;
  inFlight.looked = 0;
  inFlight.sent = 0;
  inFlight.bad = 0;
}

function partName({ slot, object }: Part, bounds: Bounds): string {
  const where = generationCount(bounds) > 1 ? ` in generation ${slot}` : '';
  return `${objectName(object, bounds)}${where}`;
}

const bit = ({ slot, object }: Part, bounds: Bounds): number =>
  1 << ((slot - 1) * objectCount(bounds) + object);

function isUnsent(p: number, inFlight: InFlight, part: Part, bounds: Bounds): boolean {
  if (!mayHave(p, part.object, bounds) || !targetGenerations(inFlight).includes(part.slot)) return false;
  return isWanted(inFlight, part) && (inFlight.sent & bit(part, bounds)) === 0;
}

function isWanted(inFlight: InFlight, { slot, object }: Part): boolean {
  return (
    has(inFlight.tree, object) || inFlight.leaving[object] !== 0 || at(inFlight.found, slot - 1)[object] !== 0
  );
}

function isSent(p: number, inFlight: InFlight, bounds: Bounds): boolean {
  if (!bounds.bulkByDocument) return true;
  return targetGenerations(inFlight).every((slot) => {
    for (let object = 0; object < objectCount(bounds); object++) {
      if (isUnsent(p, inFlight, { slot, object }, bounds)) return false;
    }
    return true;
  });
}

function send(state: State, p: number, inFlight: InFlight, part: Part | undefined, model: Model): void {
  const { bounds, rules } = model;
  for (const slot of targetGenerations(inFlight)) {
    const refused = refuses(state, inFlight, slot) ? lastObject(inFlight.tree) : undefined;
    for (let object = 0; object < objectCount(bounds); object++) {
      if (!mayHave(p, object, bounds)) continue;
      if (part !== undefined) {
        if (part.slot !== slot || part.object !== object) continue;
        inFlight.sent |= bit(part, bounds);
      }
      const place = findPlace(state, slot, p, object, bounds);
      const found = at(at(inFlight.found, slot - 1), object);
      const left = at(inFlight.leaving, object);
      if (has(inFlight.tree, object)) {
        if (object === refused) refuse(inFlight, slot);
        else if (!put(place, inFlight.revision, p) && isAhead(state, p, inFlight, model)) inFlight.ahead = 1;
      } else {
        if (left !== 0) remove(place, rules.leavingAtItsRevision ? left : inFlight.revision);
        if (found !== 0) remove(place, rules.exactDelete ? found : inFlight.revision);
      }
    }
  }
}

function refuses(state: State, inFlight: InFlight, slot: number): boolean {
  if (inFlight.bad === 2) return at(state.generations, slot - 1).strict === 1;
  return inFlight.bad === 1 && state.isMappingFixed === 0;
}

/** Records which index rejected the plan. The rebuild handles plans that only the next generation rejects. */
function refuse(inFlight: InFlight, slot: number): void {
  if (inFlight.bad === 2 && slot === inFlight.next) inFlight.refusedByNext = 1;
  else inFlight.refused = 1;
}

/** Whether a repair found the index ahead of Redis. Then it sends no bulk. */
const isAheadEarly = (inFlight: InFlight): boolean => inFlight.ahead === 1 && inFlight.sent === 0;

/** Whether a version conflict means that the index is ahead of Redis. */
const isAhead = (state: State, p: number, inFlight: InFlight, { bounds, rules }: Model): boolean =>
  rules.touchOnConflict && isAheadPossible(bounds) && at(state.redis.plans, p).revision === inFlight.revision;

/** The index rejects only the last object of a bad tree, so that all others are written. */
const lastObject = (tree: number): number => 31 - Math.clz32(tree);

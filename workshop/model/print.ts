import { listMoves, type Model, type Move } from './action.ts';
import { actions, fairActions } from './actions/all.ts';
import { type Bounds, objectCount } from './bounds.ts';
import { Codec } from './codec.ts';
import type { Fault } from './explore.ts';
import { numberName, objectName, planName, treeName } from './format.ts';
import { findShard, mayHave } from './plans.ts';
import { takeFirst } from './rest.ts';
import { initialState, type State } from './state.ts';

/** Maximum number of printed steps of a system that never comes to rest. */
const maxShown = 12;

/**
 * Formats a fault: the numbered steps that lead to it, a description, and the contents of Redis and the index. If the
 * system never comes to rest, also its next steps.
 */
export function printFault({ path, what, isStuck }: Fault, model: Model): string {
  const codec = new Codec(model.bounds);
  let state = initialState(model.bounds);
  const steps = path.slice(1).map((wanted, i) => {
    const { line, after } = stepTo(state, wanted, model, codec);
    state = after;
    return `${String(i + 1).padStart(3)}. ${line}`;
  });
  const end = [`${what}.`, ...drawPicture(state, model.bounds), ...(isStuck ? listNext(state, model) : [])];
  return [...steps, ...end.map((line) => `     ${line}`)].join('\n');
}

/**
 * Takes the step that leads to an encoded state. This has other numbers and perhaps another order of consumers; in the
 * returned one, revision 3 stays revision 3, and consumer A stays A.
 */
function stepTo(before: State, wanted: string, model: Model, codec: Codec) {
  for (const move of listMoves(actions, model.bounds)) {
    const after = codec.copy(before);
    if (!move.action.apply(after, move.choice, model)) continue;
    const kept = codec.copy(after);
    if (codec.encode(after) === wanted) return { line: toLine(move, before, kept, model), after: kept };
  }
  throw new RangeError('no step leads to the next state of the path');
}

const toLine = ({ action, choice }: Move, before: State, after: State, model: Model): string =>
  `${action.name.padEnd(27)} ${action.describe(before, after, choice, model)}`;

/** Lists the next steps without further faults. */
function listNext(state: State, model: Model): string[] {
  const fairMoves = listMoves(fairActions, model.bounds);
  const lines: string[] = [];
  while (lines.length < maxShown) {
    const before = structuredClone(state);
    const move = takeFirst(state, model, fairMoves);
    if (move === undefined) return [...lines, 'and nothing more can happen.'];
    lines.push(`then ${toLine(move, before, state, model)}`);
  }
  return [...lines, 'and so on.'];
}

function drawPicture(state: State, bounds: Bounds): string[] {
  const plans = state.redis.plans.map((plan, p) => {
    const score = plan.pending === 0 ? 'not pending' : `pending from ${numberName(plan.pending)}`;
    const rest = [plan.token === 0 ? '' : ', a repair is wanted', plan.failed === 0 ? '' : ', failed'].join(
      '',
    );
    return plan.revision === 0
      ? `Redis: ${planName(p)} is unknown, ${score}${rest}`
      : `Redis: ${planName(p)} is ${treeName(plan.tree, bounds)} at ${numberName(plan.revision)}, ` +
          `searchable ${numberName(plan.searchable)}, ${score}${rest}`;
  });
  const generations = state.generations.flatMap((generation, g) => {
    if (generation.exists === 0) return [];
    const name =
      bounds.rebuilds > 0 ? `generation ${g + 1}${state.alias === g + 1 ? ' (alias)' : ''}` : 'index';
    return [`${name}: ${formatDocuments(state, g, bounds).join(', ') || 'empty'}`];
  });
  return [...plans, ...generations];
}

function formatDocuments(state: State, g: number, bounds: Bounds): string[] {
  const documents: string[] = [];
  for (let p = 0; p < bounds.plans; p++) {
    for (let object = 0; object < objectCount(bounds); object++) {
      const place = state.generations[g]?.places[findShard(p, bounds)]?.[object];
      if (place?.owner === p + 1 && mayHave(p, object, bounds)) {
        documents.push(`${objectName(object, bounds)} of ${planName(p)} at ${numberName(place.version)}`);
      }
    }
  }
  return documents;
}

import { undo as command } from '../../cli/commands/undo.ts';
import {
  type ChangeSet,
  conflict,
  countWrites,
  findStandingUndo,
  invert,
  isSame,
  type State,
} from './model.ts';
import type { Org } from './org.ts';
import { withoutVariant } from './plans.ts';
import { check } from './properties.ts';

export const undoAny = (org: Org) => undoOneOf(org, org.changeSets);
export const undoRecent = (org: Org) => undoOneOf(org, org.changeSets.slice(-3));
export const redo = (org: Org) => undoOneOf(org, org.changeSets.flatMap(({ undos }) => undos).slice(-2));
export const repeatUndo = (org: Org) =>
  undoOneOf(org, org.changeSets.filter(({ undos }) => undos.length > 0).slice(-2));

const verbs = { created: 'restored', replaced: 'reverted', deleted: 'deleted' };

async function undoOneOf(org: Org, sets: readonly ChangeSet[]) {
  const target = org.random.pick(sets.length > 0 ? sets : org.changeSets);
  const before = org.state;
  // This undo may continue an earlier one's change set, so its own writes would later look like a standing undo.
  const undoneAlready = [...new Set(target.writes.map(({ id }) => id))].filter(
    (id) => findStandingUndo(target, id)?.since > org.store.damagedUpTo,
  );
  const ran = await org.run(command, target.id, '--write');
  const { set, writes } = await org.record(org.gate.changeSet);
  for (const id of undoneAlready) check(org, 'repeat', !writes.some((write) => write.id === id), id);
  for (const [outcome, count] of Object.entries(countWrites(writes)))
    check(
      org,
      'counts',
      Number(ran.said.match(`${verbs[outcome]} (\\d+) plan`)?.[1] ?? 0) === count,
      outcome,
    );

  const ids = new Set([...target.writes, ...writes].map(({ id }) => id));
  const mayRefuse = [...Map.groupBy(ids, withoutVariant).values()].map((variants) =>
    checkPlan(org, target, variants, before, ran),
  );
  if (!mayRefuse.includes(true)) check(org, 'willing', ran.code === 0);

  if (writes.length === 0) return;
  target.undos.push(set);
  set.wasUndeclared = target.wasUndeclared;
  // Any other deletion withdraws the plan from its market.
  if (!set.wasUndeclared) for (const { id, after } of writes) if (!after) org.required.delete(id);
}

/** Checks the variants of one plan. Returns whether there is a reason to refuse them. */
function checkPlan(
  org: Org,
  target: ChangeSet,
  variants: readonly string[],
  before: State,
  { code, said },
): boolean {
  const { damagedUpTo } = org.store;
  const isKept = (id) => org.state.get(id)?.revision === before.get(id)?.revision;
  const toInverse = (id) => invert(target, id, before.get(id)?.plan);
  const isUndone = (id) =>
    isSame(org.state.get(id)?.plan, toInverse(id)) ||
    (isKept(id) && findStandingUndo(target, id) !== undefined);
  const isDamaged = target.writes.some(
    (write) => variants.includes(write.id) && (write.before?.revision ?? write.since) <= damagedUpTo,
  );

  // An undo cannot know of a write that the history has lost, and so warns of that.
  const areNewerUndone = (id) =>
    target.writes.some((_, lost) =>
      isSame(
        org.state.get(id)?.plan,
        invert({ ...target, writes: target.writes.slice(lost) }, id, before.get(id)?.plan),
      ),
    );
  const isExcused =
    isDamaged &&
    /may be missing/.test(said) &&
    variants.every((id) => isKept(id) || isUndone(id) || areNewerUndone(id));
  const isRefused = code !== 0 && variants.every(isKept);
  check(org, 'inverse', variants.every(isUndone) || isRefused || isExcused, `${variants}`);

  // What was written after an earlier undo is somebody's later decision.
  const laterWrites = org.changeSets
    .flatMap(({ writes }) => writes)
    .filter(({ since }) => since > target.undos[0]?.writes[0].since);
  const hasConflict = variants.some(
    (id) => toInverse(id) === conflict || laterWrites.some((write) => write.id === id),
  );
  if (!isDamaged && !hasConflict) check(org, 'willing', variants.every(isUndone), `${variants}`);
  return isDamaged || hasConflict;
}

/** Merges what files change with a plan's edits, and says which values therefore still differ from the files. */
import { groupBy } from '../../src/lib/group-by.ts';
import { findDifference } from '../../src/plan/document/difference.ts';
import { mergePlans } from '../../src/plan/document/merge.ts';
import { type Change, describeRevisions, removed } from '../../src/plan/rates/describe.ts';
import type { Plan } from '../../src/plan/types.ts';
import { isWithin, listTouched } from '../change-sets/authors.ts';
import { mergeIgnoringWording } from '../checks/share-change.ts';
import type { Base } from './base.ts';
import type { Decision, Note } from './decision.ts';
import type { RevisionSummary, Revisions } from './revisions.ts';

/** With more edits, all their authors are named for each value, because every edit costs two requests. */
const maxTracedEdits = 20;

interface Merge {
  readonly base: Base;
  /** The plan with the files' values. */
  readonly mine: Plan;
  readonly newest: Plan;
  /** Whether the base is the revision that the files name. */
  readonly isExport: boolean;
  /** Returns a plan with all of the files' values. */
  readonly applyFiles: (plan: Plan) => Plan | undefined;
}

type Merged = Pick<Decision, 'notes' | 'newer' | 'contested'> & { readonly plan: Plan };

/** Applies the changes from the base to `mine` to the newest plan. */
export async function keepEdits(merge: Merge, revisions: Revisions): Promise<Merged> {
  const { base, mine, newest, isExport, applyFiles } = merge;
  // A price that was changed and then changed back may be worded differently, and would otherwise look edited.
  const { plan, conflicts } = (base.isReplaceable ? mergeIgnoringWording : mergePlans)(
    base.plan,
    mine,
    newest,
  );
  const contested = conflicts.map(({ path, theirs, mine: file }) => ({ path, from: theirs, to: file }));
  // These values were edited, while the files still have those of the base.
  const outdated = findDifference(plan, applyFiles(plan) ?? plan).changes.filter(
    ({ path }) => !conflicts.some((conflict) => isWithin(path, conflict.path)),
  );
  const differing = [...contested, ...outdated];
  if (differing.length === 0) return { plan, notes: [] };
  const nameAuthors = await traceEdits(newest.objectId, base.edits, differing, revisions);
  const describe = (changes: readonly Change[], says: string, lacks: string): Note[] =>
    [...groupBy(changes, nameAuthors)].flatMap(([authors, own]) =>
      describeRevisions(newest, [own])
        .flat()
        .map(({ name, from = 'empty', to }) => {
          const edit = isExport
            ? `it was changed after the export by ${authors}`
            : `it was edited by ${authors}`;
          const text = `${name} stays ${from}: ${edit}, and the file ${to === removed ? lacks : `${says} ${to}`}`;
          return base.isReplaceable ? { text, remedy: 'overwrite' } : { text };
        }),
    );
  // The author of an export has not touched the outdated values, so a colleague's edit of them is no problem.
  const [problems, newer] = base.isReplaceable ? [differing, []] : [contested, outdated];
  return {
    plan,
    notes: describe(problems, 'says', 'removes it'),
    ...(newer.length > 0 && { newer: describe(newer, 'still says', 'still lacks it') }),
    ...(contested.length > 0 && { contested: base.plan }),
  };
}

/** Names the authors of edits, as in `ann and bob`. */
export const nameActors = (edits: readonly RevisionSummary[]): string =>
  new Intl.ListFormat('en-US').format(new Set(edits.map(({ actor }) => actor || 'someone else')));

/** Names, for each of the values, those who have changed it. */
async function traceEdits(
  objectId: string,
  edits: readonly RevisionSummary[],
  values: readonly Change[],
  revisions: Revisions,
): Promise<(value: Change) => string> {
  const touched = new Map<RevisionSummary, readonly Change[]>();
  const hasOneAuthor = edits.every(({ actor }) => actor === edits[0]?.actor);
  for (const edit of hasOneAuthor || edits.length > maxTracedEdits ? [] : edits) {
    const before = edit.base ? await revisions.readPlan(objectId, edit.base) : undefined;
    const after = before && (await revisions.readPlan(objectId, edit.revision));
    touched.set(edit, listTouched({ before, after }, values));
  }
  return (value) => {
    const own = edits.filter((edit) => touched.get(edit)?.includes(value) ?? true);
    return nameActors(own.length > 0 ? own : edits);
  };
}

/** What an edited JSON text would store, given what others have saved meanwhile. */

import { checkChanges } from '../../../../files/checks/check-changes.ts';
import type { EditFinding } from '../../../../files/checks/finding.ts';
import { omitGapsWithoutRates } from '../../../../files/checks/gaps.ts';
import { tree } from '../../../../src/es/generated/tree.ts';
import { findNow } from '../../../../src/lib/days.ts';
import { completePlan } from '../../../../src/plan/brief/complete.ts';
import { dropOutdatedTexts } from '../../../../src/plan/care/outdated-texts.ts';
import { type Conflict, mergePlans } from '../../../../src/plan/document/merge.ts';
import { type ChangeLine, describeRevisions } from '../../../../src/plan/rates/describe.ts';
import type { Plan } from '../../../../src/plan/types.ts';
import { type Mistake, readText, toText } from './text.ts';

export interface JsonDraft {
  /** Empty for a new plan, like `base`. */
  readonly objectId: string;
  /** The text of the stored plan that the user has edited. */
  readonly base: string;
  readonly text: string;
}

export interface Outcome {
  readonly mistake?: Mistake;
  /** With theirs in each conflict. Undefined if the text is too far from a plan to be merged, or the plan is deleted. */
  readonly plan?: Plan;
  readonly conflicts: readonly Conflict[];
}

/** The rules expect a valid plan. Another one gets its errors from the API. */
function ifValid<Value>(apply: () => Value): Value | undefined {
  try {
    return apply();
  } catch {
    return undefined;
  }
}

export function applyJson(json: JsonDraft, plans: readonly Plan[], keepsMine = false): Outcome {
  const { plan: typed, mistake } = readText(json.text, json.objectId);
  if (mistake !== undefined) return { mistake, conflicts: [] };
  const theirs = plans.find(({ objectId }) => objectId === json.objectId);
  if (theirs === undefined) return { conflicts: [] };
  const base: Plan = JSON.parse(json.base);
  // Complete the text first, so that what it leaves out is not merged as a removal.
  const mine = completePlan(tree, typed, { stored: base, org: base._org, now: findNow() });
  ifValid(() => dropOutdatedTexts(base, mine));
  if (toText(theirs) === json.base) return { plan: mine, conflicts: [] };
  const merge = () => (keepsMine ? mergePlans(base, theirs, mine) : mergePlans(base, mine, theirs));
  return ifValid(merge) ?? { conflicts: [] };
}

/** Says in words what each side of a conflict has: `from` is theirs, and `to` is the user's. */
export function describeConflict({ path, theirs, mine }: Conflict, stored: Plan): ChangeLine[] {
  const change = { path, from: theirs, to: mine };
  return ifValid(() => describeRevisions(stored, [[change]]).flat()) ?? [{ name: path }];
}

/** Brings the others' changes into the text, and decides all conflicts one way. */
export function settleJson(json: JsonDraft, plans: readonly Plan[], keepsMine: boolean): JsonDraft {
  const stored = plans.find(({ objectId }) => objectId === json.objectId);
  const { plan } = applyJson(json, plans, keepsMine);
  if (stored === undefined || plan === undefined || toText(stored) === json.base) return json;
  return { ...json, base: toText(stored), text: toText(plan) };
}

/** Returns the findings of all variants with the edited one. They lead to no cell. */
export function checkJson(edited: Plan, plans: readonly Plan[]): EditFinding[] {
  const changes = plans.map((before) => ({
    before,
    after: before.objectId === edited.objectId ? edited : before,
  }));
  const findings = ifValid(() => omitGapsWithoutRates(checkChanges(changes), changes).findings) ?? [];
  return findings.map(({ code, severity, text }) => ({ code, severity, text, objectIds: [] }));
}

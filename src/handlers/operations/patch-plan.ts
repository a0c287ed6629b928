import { tree } from '../../es/generated/tree.ts';
import { dropOutdatedTexts } from '../../insurance/rules/care/outdated-texts.ts';
import { JsonLimitError, type JsonObject, type Json as JsonValue } from '../../json/value.ts';
import { forEachPossibleNode, listIds } from '../../plan/document/tree.ts';
import { problem } from '../../routes/answer.ts';
import type { Handlers, Requests } from '../../routes/generated/handlers.ts';
import type { Fault } from '../../routes/generated/validators.js';
import type { StoredPlan } from '../../store/stored-plan.ts';
import { changePlan, toResult } from '../change-plan.ts';
import { type Context, toCaller } from '../context.ts';
import { jsonPatch, PatchError } from '../patch/json-patch.ts';
import { mergePatch } from '../patch/merge-patch.ts';
import { mergePartialPlan } from '../patch/partial-plan.ts';
import { UnclearRates } from '../patch/patch-rates.ts';
import { notFound, scopeMissing } from '../problems.ts';
import { refuseReservedIds } from '../reserved-ids.ts';

type Body = Requests['patchPlan']['body'];

/** `PATCH /v1/plans/{objectId}` */
export const patchPlan: Handlers<Context>['patchPlan'] = async (request, context) => {
  const { body, principal } = request;
  if (hasTest(body) && !principal.scopes.has('plans:read')) return scopeMissing();
  return changePlan<'patchPlan'>(context, request, {
    content: { patch: body },
    heldBytes: 0,
    apply: (present, strict) => {
      if (present === undefined) return { refused: notFound() };
      const result = patch(body, present, context.bodyBytes, strict);
      if ('refused' in result) return result;
      const refused = refuseReservedIds(toCaller(context, principal), result, present);
      return refused === undefined ? result : { refused };
    },
  });
};

/** Returns whether a JSON patch compares values of the plan. */
function hasTest(body: Body): boolean {
  return body.type === 'application/json-patch+json' && body.value.some(({ op }) => op === 'test');
}

/** Applies a patch to the stored plan. Returns the new plan, prepared for the commit, or why it is rejected. */
function patch(body: Body, present: StoredPlan, maxBytes: number, strict: boolean) {
  let result: JsonValue;
  try {
    result = apply(body, present.body, maxBytes);
  } catch (error) {
    if (error instanceof JsonLimitError) {
      return {
        refused: problem('patch-not-applicable', { detail: `Nothing was changed: ${error.message}.` }),
      };
    }
    if (error instanceof UnclearRates) {
      const detail =
        'Nothing was changed. To replace all rates, send the patch as application/merge-patch+json.';
      const errors = [{ pointer: error.pointer, detail: error.message }];
      return { refused: problem('patch-not-applicable', { detail, errors }) };
    }
    if (!(error instanceof PatchError)) throw error;
    const code = error.kind === 'test-failed' ? 'patch-test-failed' : 'patch-not-applicable';
    const errors = [{ pointer: `/${error.index}`, detail: error.message }];
    return { refused: problem(code, { detail: 'Nothing was changed.', errors }) };
  }
  const changed = toResult(result, present, maxBytes, strict, (plan) => {
    if (plan.benefits !== undefined) dropOutdatedTexts(JSON.parse(present.body), plan);
  });
  if (!('refused' in changed)) return changed;
  const { detail, errors = [] } = changed.refused.body;
  const added = body.type === 'application/json' ? additions(present.body, result, errors) : [];
  return {
    refused: problem('invalid-result', {
      detail: `${detail}${adviceOn(body.type, errors)}`,
      errors: [...added, ...errors],
    }),
  };
}

/** Returns the remedy if the patch was probably meant as one of another type. */
function adviceOn(type: Body['type'], faults: readonly Fault[]): string {
  if (type === 'application/json' && faults.some(({ detail }) => detail.includes('not null')))
    return ' To remove a value with null, send the patch as application/merge-patch+json.';
  if (type === 'application/merge-patch+json' && faults.some(({ pointer }) => /\/\d+\//.test(pointer)))
    return ' A merge patch replaces whole lists. To change an object in a list, send the patch as application/json.';
  return '';
}

/** Returns which invalid objects a partial plan has added: their ids are probably wrong. */
function additions(before: string, result: JsonValue, faults: readonly Fault[]): Fault[] {
  const known = new Set(listIds(tree, JSON.parse(before)));
  const invalid = new Set(faults.map(({ pointer }) => pointer.slice(0, pointer.lastIndexOf('/'))));
  const added: Fault[] = [];
  forEachPossibleNode(tree, result, (pointer, { objectId }) => {
    if (pointer !== '' && invalid.has(pointer) && typeof objectId === 'string' && !known.has(objectId))
      added.push({ pointer, detail: 'is treated as new, because the plan has no object with this objectId' });
  });
  return added;
}

function apply(body: Body, text: string, maxBytes: number): JsonValue {
  // Stored plans are JSON objects.
  const plan = JSON.parse(text) as JsonObject;
  switch (body.type) {
    case 'application/json':
      return mergePartialPlan(plan, body.value as JsonObject);
    case 'application/merge-patch+json':
      return mergePatch(plan, body.value as JsonObject);
    case 'application/json-patch+json':
      return jsonPatch(plan, body.value, maxBytes);
  }
}

/**
 * Finds *misfits*: the values in a plan's `custom` that do not fit its organization's schemas. A misfit is a mistake
 * (`../mistakes.ts`), so a write must not introduce one, but a stored plan may keep its own. An old misfit may move
 * within its list, or to another benefit or service, but it may neither change nor multiply.
 */
import { canonical } from '../../lib/json/canonical.ts';
import { isRecord } from '../../lib/json/value.ts';
import { escapeStep } from '../document/tree.ts';
import { isLabel, labelField } from '../sync-label.ts';
import type { Mistake } from '../types.ts';
import { findUnmetDemand, hasType, listBriefly } from './keywords.ts';
import { type CustomSchema, type CustomSchemas, findFieldSchema } from './types.ts';

/** No more misfits are reported for one plan or value. */
export const maxMisfits = 100;

interface WithCustom {
  readonly custom?: unknown;
}

/** What the check reads of a plan. So it also takes an editor's draft, or a plan that lacks its IDs. */
export interface CheckedPlan extends WithCustom {
  readonly benefits?: readonly WithCustom[] | undefined;
  readonly linkedPlanServices?: readonly WithCustom[] | undefined;
}

interface Listener {
  /**
   * Is called for each misfit. One plan can have 500,000, so they are described only on demand.
   *
   * @param schema the schema that is not met. It stands for the misfit's path, without the positions in lists.
   * @param identity what tells the misfit from others of that schema, in any version of the plan
   */
  report(schema: CustomSchema, identity: string, describe: () => Mistake): void;
  /** Whether the check can end. */
  isFull(): boolean;
}

/** Returns a plan's first misfits, apart from those that one of its `earlier` versions has. Pointers start at the plan. */
export function findMisfits(
  plan: CheckedPlan,
  schemas: CustomSchemas,
  earlier: readonly CheckedPlan[] = [],
): Mistake[] {
  const tally = new Tally();
  for (const version of earlier) {
    checkPlan(version, schemas, {
      report: (schema, identity) => tally.add(schema, identity),
      isFull: () => false,
    });
    tally.allowAll();
  }
  const misfits = collect(tally, (listener) => checkPlan(plan, schemas, listener));
  return misfits.map(({ pointer, detail }) => ({
    pointer,
    detail: `${detail} (your organization's schema)`,
  }));
}

/** Returns the first misfits of one value, such as a cell's. Pointers start at the value. */
export const findValueMisfits = (value: unknown, schema: CustomSchema): Mistake[] =>
  collect(new Tally(), (listener) => checkValue(value, schema, '', listener));

/** Returns the first misfits that a check finds beyond those that the tally allows. */
function collect(tally: Tally, check: (listener: Listener) => void): Mistake[] {
  const misfits: Mistake[] = [];
  const isFull = () => misfits.length === maxMisfits;
  check({
    report(schema, identity, describe) {
      if (tally.add(schema, identity) === 'new' && !isFull()) misfits.push(describe());
    },
    isFull,
  });
  return misfits;
}

/** Counts equal misfits in one version of a plan after the other. */
class Tally {
  readonly #counts = new Map<CustomSchema, Map<string, { found: number; allowed: number }>>();

  add(schema: CustomSchema, identity: string): 'old' | 'new' {
    let counts = this.#counts.get(schema);
    if (counts === undefined) {
      counts = new Map();
      this.#counts.set(schema, counts);
    }
    let count = counts.get(identity);
    if (count === undefined) {
      count = { found: 0, allowed: 0 };
      counts.set(identity, count);
    }
    count.found += 1;
    return count.found > count.allowed ? 'new' : 'old';
  }

  /** Ends a version, and allows the next ones to have as many of each misfit. */
  allowAll(): void {
    for (const counts of this.#counts.values()) {
      for (const count of counts.values()) {
        count.allowed = Math.max(count.allowed, count.found);
        count.found = 0;
      }
    }
  }
}

function checkPlan(plan: CheckedPlan, schemas: CustomSchemas, listener: Listener): void {
  if (schemas.plan !== undefined) checkValue(plan.custom ?? {}, schemas.plan, '/custom', listener);
  const children = [
    ['benefits', schemas.benefit],
    ['linkedPlanServices', schemas.service],
  ] as const;
  for (const [property, schema] of children) {
    if (schema === undefined) continue;
    for (const [index, child] of (plan[property] ?? []).entries())
      checkValue(child.custom ?? {}, schema, `/${property}/${index}/custom`, listener);
  }
}

function checkValue(value: unknown, schema: CustomSchema, pointer: string, listener: Listener): void {
  if (listener.isFull()) return;
  const fitsType = hasType(value, schema);
  const detail = findUnmetDemand(value, schema);
  if (detail !== undefined) {
    // A list that is too long or too short stays the same misfit while its items are edited.
    const identity = fitsType && Array.isArray(value) ? `#${value.length}` : `=${canonical(value)}`;
    listener.report(schema, identity, () => ({ pointer, detail }));
  }
  if (!fitsType) return;
  if (isRecord(value)) checkFields(value, schema, pointer, listener);
  else if (Array.isArray(value) && schema.items !== undefined)
    for (const [index, item] of value.entries())
      checkValue(item, schema.items, `${pointer}/${index}`, listener);
}

function checkFields(
  object: Readonly<Record<string, unknown>>,
  schema: CustomSchema,
  pointer: string,
  listener: Listener,
): void {
  const at = (name: string) => `${pointer}/${escapeStep(name)}`;
  for (const name of schema.required ?? []) {
    if (!Object.hasOwn(object, name) || object[name] === undefined)
      listener.report(schema, name, () => ({ pointer: at(name), detail: 'is required' }));
  }
  for (const [name, value] of Object.entries(object)) {
    // The label of a sync is Planbase's own. If it counted, a schema without it would stop every sync.
    if (value === undefined || (pointer === '/custom' && name === labelField && isLabel(value))) continue;
    const field = findFieldSchema(schema, name);
    if (field !== undefined) checkValue(value, field, at(name), listener);
    else if (schema.additionalProperties === false)
      listener.report(schema, `${name}=${canonical(value)}`, () => ({
        pointer: at(name),
        detail: describeUnknown(schema),
      }));
  }
}

function describeUnknown({ properties = {} }: CustomSchema): string {
  const names = Object.keys(properties);
  return `is not an allowed field${names.length === 0 ? '' : `; the fields are ${listBriefly(names)}`}`;
}

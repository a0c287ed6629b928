/** A list's conditions and sort on custom fields. They are compiled as `terms`, `range`, and `sort` are in a search. */
import type { Query } from '../../es/client.ts';
import { anyOf } from '../../es/lists/clauses.ts';
import type { PlanFilter } from '../../es/lists/plan-filter.ts';
import { Failure } from '../../lib/failure.ts';
import { type CustomCondition, readCondition } from '../../plan/custom-conditions.ts';
import type { Requests } from '../../routes/generated/handlers.ts';
import { compareExactly, compareRange } from '../compiler/entry-comparisons.ts';
import { inEntries } from '../compiler/entry-queries.ts';
import { toClause as toSortClause } from '../compiler/result-options.ts';

export type CustomParameter = 'custom' | 'customSort' | 'customWords';
type Given = Pick<Requests['listPlans']['query'], CustomParameter | 'q'>;

export interface CustomOrder {
  readonly name: string;
  readonly order: 'asc' | 'desc';
}

/** Returns what the parameters add to a list. Throws `Failure`. */
export function compileCustom({ custom, customSort, customWords, q }: Given): {
  readonly filter?: Pick<PlanFilter, CustomParameter>;
  readonly order?: CustomOrder | undefined;
} {
  const findsWords = customWords === 'true' && q !== undefined;
  if (custom === undefined && customSort === undefined && !findsWords) return {};
  const order = customSort === undefined ? undefined : readOrder(customSort);
  const filter = {
    custom: custom && compileConditions(custom),
    customSort: order && toSortClause(toEntry(order), toEntry(order), { order: order.order }),
    customWords: findsWords ? {} : undefined,
  };
  return { filter, order };
}

const toEntry = ({ name }: { readonly name: string }) => `custom.${name}`;

const readOrder = (text: string): CustomOrder =>
  text.startsWith('-') ? { name: text.slice(1), order: 'desc' } : { name: text, order: 'asc' };

/** Conditions with the same field and operator are combined with OR, and all others with AND. */
function compileConditions(texts: readonly string[]): Query[] {
  // The contract's schema ensures that `readCondition` can parse every text.
  const conditions = texts.flatMap((text) => readCondition(text) ?? []);
  return [...Map.groupBy(conditions, toEntry)].flatMap(([entry, ofField]) =>
    Array.from(Map.groupBy(ofField, ({ sign }) => sign).values(), (alternatives) =>
      inEntries(entry, anyOf(alternatives.map((condition) => compare(condition)))),
    ),
  );
}

function compare({ name, sign, value }: CustomCondition): Query {
  if (sign === ':') return compareExactly({ values: [value], boost: {}, isLiteral: false }).query;
  const comparison = compareRange({ bounds: [[sign === '>=' ? 'gte' : 'lte', value]], boost: {} });
  if (comparison !== undefined) return comparison.query;
  throw new Failure(
    'malformed-parameter',
    `In custom, ${name}${sign} needs a number such as 1500.25, or a date such as 2027-01-31. To find a text, write ${name}:VALUE.`,
  );
}

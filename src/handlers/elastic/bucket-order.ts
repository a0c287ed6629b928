import type { Json, JsonObject } from '../../lib/json/value.ts';
import { member } from '../compiler/compilation.ts';
import type { Aggregations } from './aggregation-types.ts';
import { readChoice, readOnlyEntry } from './options.ts';
import { listItems, type Translation } from './translation.ts';

const oneCriterion = 'must be one criterion, such as {"_count":"desc"}';

/** Translates the `order` of a `terms` aggregation to the options that the search compiler (`../compiler/`) expects. */
export function translateOrder(
  translation: Translation,
  given: Json | undefined,
  orderAt: string,
  inner: Aggregations,
): JsonObject {
  const [first, ...others] = listItems(given, orderAt).flatMap((item) => {
    const entry = readOnlyEntry(translation, item.value, item.at, oneCriterion);
    if (entry === undefined) return [];
    const [criterion, direction] = entry;
    const at = member(item.at, criterion);
    return [{ at, criterion, order: readChoice(translation, direction, at, ['asc', 'desc']) }];
  });
  if (first === undefined) return {};
  for (const { at, criterion, order } of others)
    if (criterion !== '_key' || order !== 'asc')
      translation.fault(
        at,
        'is not supported, because ties are always in the order of their keys; leave it out',
      );
  const { at, criterion, order } = first;
  if (criterion === '_count' || criterion === '_key')
    return { order: translation.derived(at, { [criterion]: order }) };
  const metric = findMetric(criterion, inner);
  if (metric !== undefined) return { orderBy: translation.derived(at, { ...metric, order }) };
  translation.fault(at, "must be _count, _key, or the name of a metric directly in this aggregation's aggs");
  return {};
}

/** Finds `NAME`, `NAME.value`, or a part of `stats` such as `NAME.avg`. A name may have dots of its own. */
function findMetric(criterion: string, { sentNames }: Aggregations): JsonObject | undefined {
  const whole = sentNames.get(criterion);
  if (whole !== undefined) return { name: whole };
  const steps = criterion.split('.');
  const statistic = steps.pop() ?? '';
  const name = sentNames.get(steps.join('.'));
  if (name === undefined) return undefined;
  return statistic === 'value' ? { name } : { name, statistic };
}

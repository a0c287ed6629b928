import { t } from '../../../../web/language.ts';
import { toHref } from '../../../../web/navigation/location.ts';
import { nameSuccessor } from '../../ui/advice.ts';
import { Legend, toScale } from '../../ui/cost-bar.tsx';
import { titleCosts } from '../../ui/period.ts';
import { PlanRow } from '../../ui/plan-row.tsx';
import { isBeforeCredit } from '../finder/notes.tsx';
import type { OwnRenewal } from '../finder/quotes.ts';
import { noteCovered } from '../plan/figures.ts';
import type { Compared } from './compared.ts';
import type { Verdict } from './conclusion.ts';
import { findNewestQuote } from './rows.ts';

/** Says why a plan is in a comparison, or stands out in it. It is empty for the others. */
export function toTag(each: Compared, verdict: Verdict | undefined, renewal: OwnRenewal | undefined): string {
  const { objectId, planYear } = each.plan;
  const tags = [
    each.offer?.past && planYear,
    objectId === renewal?.previous.objectId && t('Current plan'),
    objectId === renewal?.objectId && nameSuccessor(renewal.doingNothing),
    verdict?.tags.get(each),
  ];
  return tags.filter(Boolean).join(' · ');
}

/** The cost bars of all plans that have a premium, on one scale. */
export function Years(props: {
  readonly plans: readonly Compared[];
  readonly verdict: Verdict | undefined;
  readonly renewal: OwnRenewal | undefined;
}) {
  const { plans, verdict, renewal } = props;
  const items = plans.flatMap(({ offer }) => offer?.item ?? []);
  if (items.every(({ expectedYearlyCost }) => expectedYearlyCost === undefined)) return null;
  const scale = toScale(items);
  const quote = findNewestQuote(plans);
  const compare = plans.map(({ id }) => id);
  return (
    <section class="years" aria-labelledby="years">
      <h2 id="years">
        {titleCosts(quote?.months)} <small>{quote && noteCovered(quote)}</small>
      </h2>
      <ul class="offers">
        {plans.map(
          (each) =>
            each.offer && (
              <PlanRow
                key={each.id}
                item={each.offer.item}
                scale={scale}
                tag={toTag(each, verdict, renewal)}
                href={toHref({ view: '', plan: each.id, compare })}
                isBeforeCredit={isBeforeCredit(each.offer.quote)}
                isExact
              />
            ),
        )}
      </ul>
      <Legend of={items} scale={scale} />
    </section>
  );
}

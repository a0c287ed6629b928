import { type Price, toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { toShownId } from '../../../../src/plan/id.ts';
import type { Quote, QuoteItem } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { toHref } from '../../../../web/navigation/location.ts';
import { Amounts } from '../../../../web/ui/band.tsx';
import { openSheet } from '../../../../web/ui/sheet.tsx';
import { toListedCost } from '../../../rules/expected/year-costs.ts';
import { hasCare, readShopper } from '../../address/shopper.ts';
import { say, toServiceName } from '../../messages/language.ts';
import { CompareBox, CompareLink } from '../../ui/compared.tsx';
import { Term, toPriceTerm } from '../../ui/glossary.tsx';
import { describeTotal } from '../../ui/period.ts';
import { doctorVisit, PlanRow } from '../../ui/plan-row.tsx';
import { listTerms } from '../../ui/service-terms.ts';
import { PlanDrugs } from '../drugs/plan-drugs.tsx';
import { listCardNotes } from './card-notes.ts';
import { isBeforeCredit } from './notes.tsx';
import { features, toPublicId } from './quotes.ts';

/** A plan with what it costs the household. */
export function OfferCard(props: {
  readonly query: Query;
  readonly quote: Quote;
  readonly item: QuoteItem;
  readonly scale: number;
  /** Why it is one of the plans to start with. */
  readonly rule?: string;
}) {
  const { query, quote, item, rule } = props;
  const id = toPublicId(item);
  const shopper = readShopper(query);
  const services = (item.services ?? []).filter(
    ({ service }) => service !== doctorVisit || shopper.services.includes(service),
  );
  const notes = listCardNotes(item, quote);
  return (
    <PlanRow
      item={item}
      scale={props.scale}
      tag={rule}
      href={toHref({ plan: id })}
      place={`${rule === undefined ? 'list' : 'pick'} ${id}`}
      isBeforeCredit={isBeforeCredit(quote)}
      action={
        <div class={query.has('compare') ? undefined : 'unused'}>
          <CompareBox query={query} id={id} name={item.planName ?? toShownId(id)}>
            {t('Compare')}
          </CompareBox>
        </div>
      }
    >
      {shopper.people.some(hasCare) && <ListedCare item={item} />}
      <PlanDrugs item={item} onAddPrice={() => openSheet('care')} />
      {services.length > 0 && (
        <ul class="services">
          {services.map((service) => (
            <li key={service.service}>
              {toServiceName(service.service)}:{' '}
              <Term of={toPriceTerm(service)} isInList>
                <b>{describeService(service)}</b>
              </Term>
              {listTerms(service).map((text) => (
                <small key={text}>{text}</small>
              ))}
            </li>
          ))}
        </ul>
      )}
      {notes.length > 0 && <small>{notes.join(' · ')}</small>}
      {query.has('compare', id) && query.getAll('compare').length > 1 && (
        <p class="row screen">
          <CompareLink query={query} />
        </p>
      )}
    </PlanRow>
  );
}

function ListedCare({ item }: { readonly item: QuoteItem }) {
  const cost = toListedCost(item);
  if (cost === undefined) return null;
  const text = cost.isExact
    ? 'With only the care that you listed: {amount} {period}'
    : 'With only the care that you listed: about {amount} {period}';
  return (
    <p class="services">
      <Amounts of={t(text, { amount: toDollars(cost.amount), period: describeTotal(item.months) })} />
    </p>
  );
}

export const describeService = (terms: NonNullable<QuoteItem['services']>[number] | undefined): string =>
  // The types differ only in properties that are undefined, which JSON does not have.
  terms?.covered === undefined ? t('Not listed') : say.price(terms as Price);

export function listTraits(item: QuoteItem): string[] {
  const traits = Object.entries(features).flatMap(([name, text]) =>
    item[name as keyof typeof features] ? [t(text)] : [],
  );
  if (item.needsReferral === undefined) return traits;
  return [item.needsReferral ? t('Specialists need a referral') : t('No referrals needed'), ...traits];
}

import type { ComponentChildren } from 'preact';
import { type Price, toDollars } from '../../../src/plan/care/cost-sharing.ts';
import { toShownId } from '../../../src/plan/id.ts';
import type { QuoteItem } from '../../../src/plan/types.ts';
import { t } from '../../../web/language.ts';
import { Amounts } from '../../../web/ui/band.tsx';
import { describeLevel } from '../../../web/ui/levels.ts';
import { toPremium } from '../../../web/ui/parts.tsx';
import { lacksSpecialtyDrug, toWholeWorstCase } from '../../rules/drugs/notes.ts';
import { roundEstimate } from '../../rules/expected/notes.ts';
import { toYearCosts } from '../../rules/expected/year-costs.ts';
import { splitName } from '../../rules/plan-name.ts';
import { say } from '../messages/language.ts';
import { CostBar } from './cost-bar.tsx';
import { Term, toMetalTerm, toPlanTypeTerm } from './glossary.tsx';
import { describeTotal } from './period.ts';

/** A row names the price of a doctor visit if the quote's `services` have this one. */
export const doctorVisit = 'primary-care';

/** A plan with its monthly price and its year. Rows go into a list of the class `offers`. */
export function PlanRow(props: {
  readonly item: QuoteItem;
  /** From `toScale`, the same for all rows on a screen. */
  readonly scale: number;
  /** Why the plan is shown, such as "If you do nothing". A row without one is slim. */
  readonly tag?: string | undefined;
  /** Where a tap on the row leads. */
  readonly href?: string;
  readonly isBeforeCredit?: boolean;
  /** Gives the premium to the cent. */
  readonly isExact?: boolean;
  /** The row's key for `quotes/web/ui/place.ts`. */
  readonly place?: string;
  /** Goes below the price. */
  readonly action?: ComponentChildren;
  readonly children?: ComponentChildren;
}) {
  const { item, tag, href } = props;
  const costs = toYearCosts(item);
  const [name, extra] = splitName(item.planName ?? toShownId(item.objectId));
  return (
    <li class={tag === undefined ? 'offer slim' : 'offer'} data-place={props.place}>
      <div>
        {tag !== undefined && <p class="tag">{tag}</p>}
        <h3 translate={false}>
          {href === undefined ? name : <a href={href}>{name}</a>} {extra && <span>{extra}</span>}
        </h3>
        <About item={item} />
        <Facts item={item} />
      </div>
      <div class="price">
        <b>{(props.isExact ? toPremium : toDollars)(item.netPremium)}</b>{' '}
        <small>{props.isBeforeCredit ? t('a month, before any tax credit') : t('a month')}</small>
        {href !== undefined && (
          <span class="screen" aria-hidden="true">
            {t('Details')}
          </span>
        )}
        {props.action}
      </div>
      {costs ? <CostBar of={costs} scale={props.scale} isSlim={tag === undefined} /> : <NoBar item={item} />}
      {props.children}
    </li>
  );
}

function About({ item }: { readonly item: QuoteItem }) {
  const level = describeLevel(item);
  return (
    <p class="about">
      {item.issuer && (
        <>
          <span translate={false}>{item.issuer}</span>
          {'\u00a0· '}
        </>
      )}
      <span>
        {level && (
          <>
            <Term of={toMetalTerm(item.metalLevel, item.variant)} isInList>
              {level}
            </Term>
            {' · '}
          </>
        )}
        <Term of={toPlanTypeTerm(item.planType)} isInList>
          {item.planType}
        </Term>
      </span>
      {item.isHsaEligible && (
        <>
          {'\u00a0· '}
          <Term of="hsa" isInList>
            HSA
          </Term>
        </>
      )}
    </p>
  );
}

function Facts({ item }: { readonly item: QuoteItem }) {
  const visit = item.services?.find(({ service, covered }) => service === doctorVisit && covered);
  const drugs = item.drugDeductible || item.drugDeductiblePerPerson;
  const drugText = item.drugDeductible ? '{amount} drug deductible' : '{amount} drug deductible per person';
  return (
    <p class="facts">
      <Term of="deductible" isInList>
        {describeDeductible(item)}
      </Term>
      {visit && describeVisit(visit as Price, item)}
      {drugs ? ` · ${t(drugText, { amount: toDollars(drugs) })}` : ''}
    </p>
  );
}

/** For a family, a plan may state only a per-person amount. */
function describeDeductible({ deductible, deductiblePerPerson }: QuoteItem): string {
  if (deductible !== undefined) return t('{amount} deductible', { amount: toDollars(deductible) });
  return deductiblePerPerson === undefined
    ? t('Deductible unknown')
    : t('{amount} deductible per person', { amount: toDollars(deductiblePerPerson) });
}

/** Returns the text that follows the deductible. */
function describeVisit(price: Price, item: QuoteItem): string {
  if (price.deductibleApplies === 'first' && (item.deductible ?? item.deductiblePerPerson))
    return `, ${t('also for doctor visits')}`;
  const text = say.price(price);
  const amount = toDollars(price.copay);
  const isOnlyCopay = price.copay !== undefined && text === say.price({ covered: true, copay: price.copay });
  const visit = isOnlyCopay
    ? t('{amount} doctor visit', { amount })
    : t('Doctor visit: {price}', { price: text.charAt(0).toLowerCase() + text.slice(1) });
  return ` · ${visit}`;
}

/** Says what is known about the year of a plan that lacks one of a bar's amounts. */
function NoBar({ item }: { readonly item: QuoteItem }) {
  const worstCase = toWholeWorstCase(item);
  const expected = lacksSpecialtyDrug(item) ? undefined : roundEstimate(item.expectedYearlyCost, item);
  const period = describeTotal(item.months);
  const texts = [
    expected !== undefined && t('Expected {amount} {period}', { amount: toDollars(expected), period }),
    t('Premiums {amount} {period}', { amount: toDollars((item.months ?? 12) * item.netPremium), period }),
    lacksSpecialtyDrug(item)
      ? t('No total, because a costly drug is not covered')
      : worstCase !== undefined && t('Worst case {amount}', { amount: toDollars(worstCase) }),
  ];
  return (
    <p class="cost">
      {/* The outer one is a flex box, which would drop the spaces around the amounts. */}
      <span>
        <span>
          <Amounts of={texts.filter(Boolean).join(' · ')} />
        </span>
      </span>
    </p>
  );
}

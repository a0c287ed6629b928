import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import type { Note, Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { isPublished } from '../../../../web/session.ts';
import { rxTermsCredit } from '../../../rules/drugs/catalog.ts';
import { isDrugNote } from '../../../rules/drugs/notes.ts';
import type { AssumptionCode } from '../../../rules/rating/note-codes.ts';
import { placesCredit } from '../../data-source.tsx';
import { say } from '../../messages/language.ts';
import { GlossaryButton } from '../../ui/glossary.tsx';
import { noteSplit } from '../../ui/policy.ts';
import { describeSharedNotes } from './card-notes.ts';
import { type QuotedPlan, readKind, toRequest } from './quotes.ts';
import { describeShopper } from './summary.ts';

const urgent: readonly string[] = [
  'other-county',
  'no-small-group-plans',
  'over-income-limit',
  'near-income-limit',
  'under-income-floor',
  'pregnancy-choice',
  'credit-capped',
  'state-subsidy',
  'program-ends',
  'needs-no-coverage',
  'may-have-program',
  'separate-policies',
  'separate-tribal-policy',
  'hsa-deposit',
  'affordable-offer',
  'unknown-offer',
] satisfies AssumptionCode[];

/** Whether a note belongs next to the first plans, rather than in the fine print. */
export const isUrgent = ({ code }: Note): boolean => urgent.includes(code);

/** Returns the note that the county has no plans at all in the year of a quote. */
export const findNoPlans = ({ assumptions }: Quote): Note | undefined =>
  assumptions.find(({ code }) => code === 'no-plans');

const dataWarnings = ['landscape-differs', 'plans-edited'];

/** Returns the warnings that affect all amounts of a plan year. */
export function listDataWarnings(planYear: number | undefined, quote: Quote | undefined): string[] {
  const differences = quote?.assumptions.filter(({ code }) => dataWarnings.includes(code)) ?? [];
  const yearWarning = planYear === undefined ? undefined : say.yearWarning(planYear, new Date());
  return [yearWarning ?? [], differences.map(say.assumption), quote ? describeSharedNotes(quote) : []].flat();
}

export const describeFictional = (): string => t('These are fictional examples, and not for sale.');

/** Whether the household may get a tax credit that its premiums do not include. */
export const isBeforeCredit = ({ subsidy, assumptions }: Quote): boolean =>
  subsidy === undefined ? assumptions.some(({ code }) => code === 'no-income') : subsidy.credit === undefined;

/** Where the amounts of a quote come from, what they mean, and what they assume. */
export function OfferNotes({ query, quote }: { readonly query: Query; readonly quote: Quote }) {
  const { subsidy } = quote;
  return (
    <section class="small-print" aria-label={t('About these prices')}>
      <p>
        {t('These prices are for {county}.', { county: say.place(quote.countyName) })} {say.disclaimer(quote)}{' '}
        {say.source(quote.source)}
      </p>
      {subsidy !== undefined && subsidy.steps.length > 0 && (
        <details class="fold">
          <summary>{t('How your tax credit is calculated')}</summary>
          <p>{say.subsidy(subsidy)}</p>
          <ol class="steps">
            {subsidy.steps.map(say.step).map(({ text, source }) => (
              <li key={text}>
                {text} <small>{source}</small>
              </li>
            ))}
          </ol>
        </details>
      )}
      <details class="fold">
        <summary>{t('How we estimate')}</summary>
        <p>{describeShopper(query, quote)}</p>
        {listMethods(query, quote).map((text) => (
          <p key={text}>{text}</p>
        ))}
      </details>
      <GlossaryButton />
      {/* A published page has its credits in the footer. */}
      {!isPublished && <p>{t(placesCredit)}</p>}
      {!isPublished && query.has('drug') && <p>{t(rxTermsCredit)}</p>}
    </section>
  );
}

/** Returns the fine print, without the warnings that go above the plans. */
export const listAssumptions = (query: Query, quote: Quote): string[] =>
  [say.source(quote.source) ?? [], listMethods(query, quote)].flat();

function listMethods(query: Query, quote: Quote): string[] {
  const texts = quote.assumptions
    .filter(({ code }) => code !== 'fictional' && !dataWarnings.includes(code))
    .map(say.assumption);
  if (readKind(query) === 'dental') return texts;
  return [
    t(
      'The worst case is all premiums plus the out-of-pocket maximum, and the drugs and care that you listed if the plan does not cover them. Other care that is not covered or out of network is extra.',
    ),
    ...noteSplit(toRequest(query), quote),
    ...texts,
  ];
}

/** Returns what a reader must know about the amounts of one plan. */
export function listOfferNotes({ item, quote: { planYear }, past }: QuotedPlan): string[] {
  const texts = (item.notes ?? []).filter((note) => !isDrugNote(note)).map(say.planNote);
  if (past === undefined) return texts;
  const values = {
    planYear,
    ages: past.people.map(({ age }) => age).join(', '),
    income: toMoney(past.income),
  };
  const ages =
    past.income === undefined
      ? t('Amounts for {planYear} use that year’s ages ({ages}).', values)
      : t('Amounts for {planYear} use that year’s ages ({ages}) and an income of {income}.', values);
  return [ages, ...texts];
}

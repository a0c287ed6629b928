import { useState } from 'preact/hooks';
import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { toShownId } from '../../../../src/plan/id.ts';
import { toMetal } from '../../../../src/plan/kind.ts';
import type { QuoteItem } from '../../../../src/plan/types.ts';
import { maxCompared } from '../../../../web/address/parameters.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { toHref } from '../../../../web/navigation/location.ts';
import { describeLevel } from '../../../../web/ui/levels.ts';
import { OnDemand } from '../../../../web/ui/on-demand.tsx';
import { Link } from '../../../../web/ui/parts.tsx';
import { splitName } from '../../../rules/plan-name.ts';
import { nameOption, nameSuccessor } from '../../ui/advice.ts';
import { Legend } from '../../ui/cost-bar.tsx';
import { Note } from '../../ui/note.tsx';
import { IncomeForm } from '../finder/income.tsx';
import { OfferCard } from '../finder/offer-card.tsx';
import { describeCredit } from '../finder/picks.tsx';
import { noFilters, toPublicId } from '../finder/quotes.ts';
import { Reminders } from './notes.tsx';
import type { Renewing } from './renewing.ts';

interface Props {
  readonly query: Query;
  readonly of: Renewing;
}

/** What happens if the shopper does nothing, next to the alternatives. */
export function RenewalCard({ query, of: renewing, scale }: Props & { readonly scale: number }) {
  const { quote, items } = renewing;
  const { doingNothing } = renewing.shared ?? renewing;
  const year = quote.planYear - 1;
  return (
    <section class="renewal" aria-labelledby="renewal">
      <div class="heading">
        <h2 id="renewal">{t('Your {year} renewal', { year: quote.planYear })}</h2>
        <small>
          {describeCredit(quote)}{' '}
          {doingNothing.assumesIncome && t('We assume that your income was the same in {year}.', { year })}
        </small>
      </div>
      <ul class="offers picks">
        {doingNothing.needsUpdate && <FullPremium quote={quote} bill={doingNothing.bill} />}
        {items.map((item) => (
          <OfferCard
            key={item.objectId}
            query={query}
            quote={quote}
            item={item}
            scale={scale}
            rule={toTag(item, renewing)}
          />
        ))}
        {quote.renewal.item === undefined && <CurrentPlan of={renewing} />}
      </ul>
      <Legend of={items} scale={scale} />
      <div class="after">
        <Reminders of={renewing} />
        {query.has('getsNoCredit') && quote.subsidy && <EarlierCredit query={query} year={year} />}
        <Links query={query} of={renewing} />
        <div>
          <Details of={renewing} />
          {quote.subsidy !== undefined && (
            <details class="fold screen" open={query.has('previousIncome')}>
              <summary>{t('Was your income different in {year}?', { year })}</summary>
              <IncomeForm
                query={query}
                name="previousIncome"
                label={t('Household income in {year}', { year })}
              />
            </details>
          )}
        </div>
      </div>
    </section>
  );
}

/** Says what last year's premium assumes about those who get no credit now. */
function EarlierCredit({ query, year }: { readonly query: Query; readonly year: number }) {
  const hadNone = query.has('losesCredit', 'no');
  return (
    <Note>
      {hadNone
        ? t('We assume that whoever gets no tax credit now had none in {year}, either.', { year })
        : t('We assume that whoever gets no tax credit now could still get one in {year}.', { year })}{' '}
      <Link to={{ losesCredit: hadNone ? 'yes' : 'no' }} class="screen">
        {t('That is not right')}
      </Link>
    </Note>
  );
}

/** The bill of a household that does not apply for its credit. */
function FullPremium({ quote, bill }: Pick<Renewing, 'quote'> & { readonly bill: number | undefined }) {
  if (bill === undefined) return null;
  return (
    <li class="offer">
      <div>
        <p class="tag">{t('If you do nothing')}</p>
        <p class="about">
          {t('Without a tax credit in {year}, you are billed the full premium.', {
            year: quote.planYear - 1,
          })}
        </p>
      </div>
      <div class="price">
        <b>{toDollars(bill)}</b> <small>{t('a month')}</small>
      </div>
    </li>
  );
}

function toTag(item: QuoteItem, renewing: Renewing): string {
  const { quote, options, option: advised, shared, doingNothing } = renewing;
  const option = options.find((each) => each.item === item);
  if (option === undefined) return shared ? t('Your current plan') : nameSuccessor(doingNothing);
  const rule = nameOption(option);
  if (option !== advised || shared) return rule;
  return quote.renewal.item === undefined
    ? addDifference(rule, option.increase)
    : t('If you switch: {rule}', { rule: rule.toLowerCase() });
}

function addDifference(rule: string, increase: number | undefined): string {
  if (!increase) return rule;
  const values = { rule, amount: toDollars(Math.abs(increase)) };
  return increase < 0
    ? t('{rule}, {amount} less a month', values)
    : t('{rule}, {amount} more a month', values);
}

/** Takes the successor's place if there is none. */
function CurrentPlan({ of: { quote, before } }: { readonly of: Renewing }) {
  const { previous } = quote.renewal;
  // Some insurers advertise after a colon.
  const [name] = splitName((previous.planName ?? toShownId(previous.objectId)).replace(/: .{20,}/, ''));
  return (
    <li class="offer">
      <div>
        <p class="tag">{t('Your {year} plan', { year: previous.planYear })}</p>
        <h3 translate={false}>{name}</h3>
        <p class="about">{[previous.issuer, describeLevel(previous)].filter(Boolean).join(' · ')}</p>
      </div>
      {before !== undefined && (
        <div class="price">
          <b>{toDollars(before)}</b> <small>{t('a month')}</small>
        </div>
      )}
    </li>
  );
}

function Links({ query, of: { quote, items, isAllMedicare } }: Props) {
  const { previous, item, netPremium } = quote.renewal;
  const checked = query.getAll('compare');
  const own = [previous, ...(item ? [item] : [])].map(toPublicId);
  const plan = [...new Set([...own, ...(checked.length > 0 ? checked : items.map(toPublicId))])];
  // The level goes into links, so it is that of the plan that they named. The successor can depend on private answers.
  const metal = toMetal(previous.metalLevel ?? '');
  const keepsLevel = metal !== '' && metal === toMetal(item?.metalLevel ?? metal);
  const metalLevel = metal.replace(/^./, (first) => first.toUpperCase());
  const showList = () => document.getElementById('count')?.scrollIntoView();
  return (
    <p class="row screen">
      <Link to={{ view: 'compare', plan: plan.slice(0, maxCompared) }} class="button">
        {t('Compare and print')}
      </Link>
      {!isAllMedicare && quote.total > 0 && keepsLevel && (
        <a href={toHref({ ...noFilters, metalLevel })} onClick={showList}>
          {t('See plans like mine')}
        </a>
      )}
      {!isAllMedicare && netPremium !== undefined && netPremium > 0 && (
        <a href={toHref({ ...noFilters, premiumMax: (netPremium - 0.01).toFixed(2) })} onClick={showList}>
          {t('See lower premiums')}
        </a>
      )}
    </p>
  );
}

const load = () => import('./changes.tsx');

/** Both years' plans are read only for those who open it. */
function Details({ of: { quote } }: { readonly of: Renewing }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="fold" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t('What changes from {year}', { year: quote.planYear - 1 })}</summary>
      {isOpen && <OnDemand load={load}>{({ Changes }) => <Changes quote={quote} />}</OnDemand>}
    </details>
  );
}

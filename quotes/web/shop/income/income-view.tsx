import { useState } from 'preact/hooks';
import { toShownId } from '../../../../src/plan/id.ts';
import type { PlanByIncome, Quote, QuoteRequest } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { useLoaded } from '../../../../web/api.ts';
import { t } from '../../../../web/language.ts';
import { Band } from '../../../../web/ui/band.tsx';
import { describeLevel } from '../../../../web/ui/levels.ts';
import { useTitle } from '../../../../web/ui/parts.tsx';
import { splitName } from '../../../rules/plan-name.ts';
import type { AssumptionCode } from '../../../rules/rating/note-codes.ts';
import { isQuoted } from '../../address/public-link.ts';
import { say } from '../../messages/language.ts';
import { Note } from '../../ui/note.tsx';
import { noteSplit } from '../../ui/policy.ts';
import { findNoPlans, listDataWarnings } from '../finder/notes.tsx';
import { quoteShopper, toRequest } from '../finder/quotes.ts';
import { describeShopper } from '../finder/summary.ts';
import { BackLink, LoadedDetails } from '../plan/back-link.tsx';
import { concludeIncome } from './conclusion.ts';
import { IncomeNote } from './income-note.tsx';
import { LimitsTable } from './limits-table.tsx';
import { concludeChange } from './nearest-limit.ts';
import { isSilver } from './range-words.ts';
import { TryIncome } from './try-income.tsx';

/** What if my income changes? One quote has every limit and every price that the view can show. */
export function IncomeView({ query }: { readonly query: Query }) {
  useTitle(t('What if my income changes?'));
  return isQuoted(query) ? (
    <Quoted query={query} />
  ) : (
    <NoPlan text={t('Start with your ZIP code and ages.')} />
  );
}

function Quoted({ query }: { readonly query: Query }) {
  const id = query.get('plan');
  const request: QuoteRequest = {
    ...toRequest(query),
    ...(id ? { filter: { objectId: [id] }, limit: 1 } : { limit: 0 }),
    include: ['byIncome', 'picks', 'expectedCost'],
  };
  const key = JSON.stringify([request, query.get('start'), query.get('coverageEnds'), query.get('policy')]);
  const found = useLoaded(
    async (signal) => ({ quote: await quoteShopper(query, request, signal), request, query, key }),
    key,
  );
  return <LoadedDetails of={found}>{({ key, ...value }) => <Answer key={key} {...value} />}</LoadedDetails>;
}

const NoPlan = ({ text }: { readonly text: string }) => (
  <Band lead={<BackLink />} title={t('What if my income changes?')} text={text} />
);

/** The assumptions that can make a price here wrong. */
const warnings: readonly string[] = [
  'fictional',
  'state-subsidy',
  'program-ends',
  'credit-capped',
] satisfies AssumptionCode[];
const smallPrint: readonly string[] = [
  'main-county',
  'other-county',
  'credit-eligibility',
  'not-credit-eligible',
  'other-program',
] satisfies AssumptionCode[];

function Answer(props: { readonly quote: Quote; readonly request: QuoteRequest; readonly query: Query }) {
  const { quote, request, query } = props;
  const { byIncome: plans = [], subsidy, assumptions } = quote;
  // Starts with the plan that the shopper came from or else a silver plan, the only level that shows every limit.
  const [chosen, choose] = useState(quote.items.length > 0 ? 0 : Math.max(0, plans.findIndex(isSilver)));
  const plan = plans[chosen];
  if (plan === undefined) {
    const reason = findNoPlans(quote) ?? assumptions.find(({ code }) => code === 'no-credit');
    return <NoPlan text={reason ? say.assumption(reason) : t('We found no plan for your household here.')} />;
  }
  const conclusion = concludeChange(quote, plan, request.income);
  if (plan.ranges.length === 1) return <Band lead={<BackLink />} {...conclusion} />;
  const ages = request.people.map(({ age }) => age);
  const list = (codes: readonly string[]) =>
    assumptions.filter(({ code }) => codes.includes(code)).map(say.assumption);
  const cautions = [
    ...(request.filter && quote.items.length === 0
      ? [t('Your household can’t buy the plan in this link, so we show another one.')]
      : []),
    ...(plan.ranges.some(({ hasCredit }) => hasCredit === undefined)
      ? [t('Some prices are unknown. We lack data that the tax credit depends on here.')]
      : []),
    // The picks' own notes are about costs for care, which this view does not show.
    ...listDataWarnings(quote.planYear, { ...quote, picks: [] }),
    ...noteSplit(request, quote),
    ...list(warnings),
  ];
  return (
    <>
      <Band lead={<BackLink />} {...conclusion} />
      <div class="overlap income">
        <section class="card part" aria-labelledby="by-income">
          <h2 id="by-income">{t('Monthly price by yearly income')}</h2>
          <PlanChoice plans={plans} chosen={chosen} onChoose={choose} />
          <TryIncome plan={plan} income={request.income} ages={ages} />
          {(concludeIncome(quote) !== undefined || Boolean(subsidy?.credit)) && <IncomeNote quote={quote} />}
          {cautions.map((text) => (
            <Note key={text} text={text} isWarning />
          ))}
        </section>
        <LimitsTable plan={plan} ages={ages} />
      </div>
      <div class="assumptions">
        <p>
          {quote.planYear} · {say.place(quote.countyName)} · {describeShopper(query, quote)}
        </p>
        <p>{[...list(smallPrint), say.disclaimer(quote)].join(' ')}</p>
      </div>
    </>
  );
}

function PlanChoice(props: {
  readonly plans: readonly PlanByIncome[];
  readonly chosen: number;
  readonly onChoose: (at: number) => void;
}) {
  const names = props.plans.map((plan) => {
    const [name] = splitName(plan.planName ?? toShownId(plan.objectId));
    const level = describeLevel(plan);
    return level === '' || name.includes(level) ? name : `${name} (${level})`;
  });
  return (
    <div class="plan-choice">
      <label for="income-plan">{t('Plan')}</label>
      <select
        id="income-plan"
        translate={false}
        value={props.chosen}
        onChange={({ currentTarget }) => props.onChoose(currentTarget.selectedIndex)}
      >
        {props.plans.map(({ objectId }, at) => (
          <option key={objectId} value={at}>
            {names[at]}
          </option>
        ))}
      </select>
    </div>
  );
}

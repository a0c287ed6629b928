import { useEffect, useRef, useState } from 'preact/hooks';
import { count } from '../../../../src/lib/count.ts';
import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import type { GroupQuoteItem } from '../../../../src/plan/types.ts';
import { Band } from '../../../../web/ui/band.tsx';
import { Field } from '../../../../web/ui/field.tsx';
import { Icon } from '../../../../web/ui/icon.tsx';
import { Long } from '../../../../web/ui/long.tsx';
import { Metal, showAmount, toPremium } from '../../../../web/ui/parts.tsx';
import { concludeQuote } from '../../../people-files/census/conclusion.ts';
import {
  describeCensus,
  describeMedicare,
  describeOffer,
  describeTier,
  type Line,
  labelMedicare,
  listAges,
  listLines,
  listMissing,
  listNotes,
  listProblems,
  listShares,
  listWarnings,
  type Report,
  toName,
  toReportSheets,
} from '../../../people-files/census/report.ts';
import { DownloadButton } from '../../ui/download.tsx';
import { Note } from '../../ui/note.tsx';
import { type Column, showBoth, Table } from '../../ui/table.tsx';
import { maxProposed, toLongDay } from './proposal.tsx';

interface Props {
  readonly report: Report;
  /** The plans for the proposal. */
  readonly proposed: readonly GroupQuoteItem[];
  readonly onPropose: (plans: readonly GroupQuoteItem[]) => void;
}

/** The conclusion, and what to do with it. */
export function ResultBand({
  report,
  proposed,
  canPrint,
}: Omit<Props, 'onPropose'> & { readonly canPrint: boolean }) {
  const missing = listMissing(report).length;
  const actions = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const heading = actions.current?.parentElement?.querySelector('h1');
    heading?.setAttribute('tabindex', '-1');
    heading?.focus();
  }, []);
  return (
    <Band {...concludeQuote(report, proposed.length > 0 ? proposed : undefined)}>
      <div class="row employer-actions" ref={actions}>
        {canPrint && (
          <button type="button" class="go" onClick={() => print()}>
            <Icon of="print" />
            Print proposal
          </button>
        )}
        <DownloadButton fileName={`${report.quote.kind}-quote`} toSheets={() => toReportSheets(report)} />
        {missing > 0 && <b>These totals leave out {count(missing, 'employee')} who could not be quoted.</b>}
      </div>
    </Band>
  );
}

export function CensusResult(props: Props) {
  const { report } = props;
  const { quote, terms } = report;
  const [problems, medicare] = [listProblems(report), describeMedicare(report)];
  return (
    <section class="result" aria-labelledby="result">
      <div>
        <h2 id="result">
          {quote.kind === 'ichra'
            ? 'Affordability for each employee'
            : `${count(quote.total ?? 0, 'small-group plan')} in ${quote.countyName}`}
        </h2>
        <p class="soft">
          Coverage from {toLongDay(terms.effectiveDate)} for {describeCensus(report)} {describeOffer(report)}
        </p>
      </div>
      {listWarnings(report).map((text) => (
        <Note key={text} text={text} isWarning />
      ))}
      {problems.length > 0 && (
        <div role="alert">
          <Note text="Not included in this quote" isWarning>
            <Long of={problems}>{(text) => <p key={text}>{text}</p>}</Long>
          </Note>
        </div>
      )}
      {medicare !== undefined && <Note text={medicare} />}
      {quote.kind === 'ichra' ? (
        <Table columns={ichraColumns} items={listLines(report)} />
      ) : (
        <Plans {...props} />
      )}
      <div class="assumptions">
        <h2>About this quote</h2>
        <Long of={listNotes(report)}>{(text, at) => <p key={at}>{text}</p>}</Long>
      </div>
    </section>
  );
}

const showLimit = (own: number | undefined, family: number | undefined) =>
  showBoth(
    own === undefined ? 'Unknown' : toDollars(own),
    family === undefined ? '' : `Family: ${toDollars(family)}`,
  );

const planColumns: readonly Column<GroupQuoteItem>[] = [
  [
    'Plan',
    (plan) => (
      <>
        <b>{plan.planName ?? plan.objectId}</b>
        <p class="about row">
          <Metal level={plan.metalLevel} />
          <small>{[plan.planType, plan.issuer].filter(Boolean).join(' · ')}</small>
        </p>
      </>
    ),
  ],
  ['Monthly premium', ({ premium }) => <b>{toPremium(premium)}</b>],
  [
    'Employer pays',
    ({ employerCost }) => showBoth(toPremium(employerCost), `${toDollars(12 * employerCost)} a year`),
  ],
  ['Employees pay', ({ employeeCost }) => toPremium(employeeCost)],
  ['Deductible', (plan) => showLimit(plan.deductible, plan.familyDeductible)],
  ['Out-of-pocket maximum', (plan) => showLimit(plan.outOfPocketLimit, plan.familyOutOfPocketLimit)],
];

const shareColumns: readonly Column<ReturnType<typeof listShares>[number]>[] = [
  ['Employee', toName],
  ['Coverage', describeTier],
  ['Ages', listAges],
  ['Monthly premium', ({ premium }) => toPremium(premium)],
  ['Employer pays', ({ employerCost }) => toPremium(employerCost)],
  ['Employee pays', ({ employeeCost }) => <b>{toPremium(employeeCost)}</b>],
];

function Plans({ report: { census, quote }, proposed, onPropose }: Props) {
  const { items = [] } = quote;
  const [chosen, setChosen] = useState(0);
  const plan = items[chosen];
  if (plan === undefined) return null;
  const tick = (each: GroupQuoteItem) => {
    const isOn = proposed.includes(each);
    return (
      <input
        type="checkbox"
        aria-label={`Propose ${each.planName ?? each.objectId}`}
        checked={isOn}
        disabled={!isOn && (proposed.length === maxProposed || each.shares === undefined)}
        onChange={() => onPropose(items.filter((item) => (item === each) !== proposed.includes(item)))}
      />
    );
  };
  return (
    <>
      <Table columns={[...planColumns, ['In proposal', tick]]} items={items} />
      {proposed.length === 0 && <Note text="Choose up to four plans for a proposal." />}
      <Field for="shares" label="Cost by employee in">
        <select id="shares" onChange={({ currentTarget }) => setChosen(currentTarget.selectedIndex)}>
          {items.map(
            ({ objectId, planName, shares }) =>
              shares && <option key={objectId}>{planName ?? objectId}</option>,
          )}
        </select>
      </Field>
      <Table columns={shareColumns} items={listShares(census, plan)} />
    </>
  );
}

function showVerdict({ result, leftOut }: Line) {
  if (result?.isAffordable === undefined) return leftOut ?? 'Not tested';
  return result.isAffordable ? 'Yes' : <b class="warn">No</b>;
}

const describePlace = (line: Line): string | undefined =>
  line.result?.countyName && `Age ${listAges(line)}, ${line.result.countyName}`;

const ichraColumns: readonly Column<Line>[] = [
  [
    'Employee',
    (line) => (
      <>
        {showBoth(toName(line), describePlace(line))} <span class="tag">{labelMedicare(line)}</span>
      </>
    ),
  ],
  ['Yearly income', ({ facts }) => (facts?.income === undefined ? '–' : toDollars(facts.income))],
  ['Lowest silver', ({ result }) => showAmount(result?.lowestSilver)],
  ['After allowance', ({ result }) => showAmount(result?.employeeCost)],
  ['Affordable up to', ({ result }) => showAmount(result?.affordableCost)],
  ['Affordable', showVerdict],
  ['Minimum allowance', ({ result }) => showAmount(result?.minimumAllowance)],
];

import type { ComponentChildren } from 'preact';
import { type Price, toDollars, toPrice } from '../../../../src/plan/care/cost-sharing.ts';
import { toServiceName } from '../../../../src/plan/care/service-words.ts';
import { toShownId } from '../../../../src/plan/id.ts';
import type { GroupQuoteItem } from '../../../../src/plan/types.ts';
import { Amounts } from '../../../../web/ui/band.tsx';
import { showAmount, toPremium } from '../../../../web/ui/parts.tsx';
import { concludeQuote } from '../../../people-files/census/conclusion.ts';
import {
  describeCensus,
  describeMedicare,
  describeOffer,
  describeTier,
  labelMedicare,
  listLines,
  listMissing,
  listQuoteNotes,
  listShares,
  listWarnings,
  type Report,
  toName,
} from '../../../people-files/census/report.ts';
import { Note } from '../../ui/note.tsx';
import { useAgency } from '../../ui/print/agency.ts';
import { AgencyForm } from '../../ui/print/agency-form.tsx';
import { NameField } from '../../ui/print/name-field.tsx';
import { NextStep, Paper } from '../../ui/print/paper.tsx';
import { SbcLinks } from '../../ui/print/sbc-links.tsx';
import { listTerms } from '../../ui/service-terms.ts';

/** As many as fit side by side on paper. */
export const maxProposed = 4;

export const toLongDay = (day: string): string =>
  new Date(day).toLocaleDateString('en-US', { dateStyle: 'long', timeZone: 'UTC' });

interface Proposed {
  readonly report: Report;
  readonly plans: readonly GroupQuoteItem[];
}

/** A group quote as a document for the employer, which only paper shows, and the fields for its names. */
export function EmployerProposal(
  props: Proposed & { readonly employer: string; readonly onName: (employer: string) => void },
) {
  const { report, plans, employer } = props;
  const { quote, terms } = report;
  const letterhead = useAgency();
  const { agency } = letterhead;
  const isIchra = quote.kind === 'ichra';
  const kind = isIchra ? 'Individual coverage HRA (ICHRA)' : 'Group health plans';
  const { title, text } = concludeQuote(report, plans);
  const medicare = describeMedicare(report);
  const missing = listMissing(report);
  const next = (
    <NextStep
      title={`${isIchra ? 'Set the allowance' : 'Choose a plan'} for coverage from ${toLongDay(terms.effectiveDate)}.`}
    >
      {agency.phone && `Call ${agency.agent || agency.name || 'us'} at ${agency.phone}. `}
      {isIchra
        ? 'Each employee then chooses a plan, and the allowance pays toward its premium.'
        : 'The insurer sets the final premium once it knows who enrolls.'}
    </NextStep>
  );
  return (
    <>
      <section class="employer-names card part" aria-label="Names on the proposal">
        <NameField
          id="employer"
          label="Employer’s name on the proposal"
          value={employer}
          onInput={props.onName}
        />
        <AgencyForm of={letterhead} />
      </section>
      <Paper
        agency={agency}
        subject={employer.trim() === '' ? kind : `${kind} for ${employer.trim()}`}
        title={title}
        lead={text && <Amounts of={text} />}
        smallPrint={[...listQuoteNotes(report), quote.disclaimer].join(' ')}
        isPrintOnly
      >
        <p>
          {quote.countyName === undefined ? 'For' : `In ${quote.countyName}, for`}{' '}
          {describeCensus(report, 'Not included')} {describeOffer(report)}
        </p>
        {listWarnings(report).map((text) => (
          <Note key={text} text={text} isWarning />
        ))}
        {missing.length > 0 && (
          <Note text="Some employees could not be quoted." isWarning>
            No total includes {missing.map(toName).join('; ')}.
          </Note>
        )}
        {medicare !== undefined && <Note text={medicare} />}
        {!isIchra && <Plans plans={plans} />}
        {next}
        {isIchra ? <Ichra report={report} /> : <Shares report={report} plans={plans} />}
      </Paper>
    </>
  );
}

function Row(props: { readonly name: ComponentChildren; readonly cells: readonly ComponentChildren[] }) {
  return (
    <tr>
      <th scope="row">{props.name}</th>
      {props.cells.map((cell, at) => (
        <td key={at}>{cell}</td>
      ))}
    </tr>
  );
}

function Head({ titles: [first, ...others] }: { readonly titles: readonly ComponentChildren[] }) {
  return (
    <thead>
      <tr>
        {first ? <th scope="col">{first}</th> : <td />}
        {others.map((title, at) => (
          <th key={at} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
  );
}

const toPlanName = ({ planName, objectId }: GroupQuoteItem): string => planName ?? toShownId(objectId);

const showLimits = (own: number | undefined, family: number | undefined) =>
  own === undefined
    ? 'See the SBC'
    : `${toDollars(own)}${family === undefined ? '' : ` / ${toDollars(family)}`}`;

function showService({ services = [] }: GroupQuoteItem, at: number) {
  const terms = services[at];
  if (terms?.covered === undefined) return 'See the SBC';
  return (
    <>
      {/* JSON has no undefined properties. */}
      {toPrice(terms as Price)} <small>{listTerms(terms).join('. ')}</small>
    </>
  );
}

function Plans({ plans }: Pick<Proposed, 'plans'>) {
  const row = (name: string, show: (plan: GroupQuoteItem) => ComponentChildren) => (
    <Row key={name} name={name} cells={plans.map(show)} />
  );
  return (
    <section class="employer">
      <table>
        <Head titles={['', ...plans.map(toPlanName)]} />
        <tbody>
          {row('Insurer', ({ issuer }) => issuer ?? '–')}
          {row('Plan ID', ({ objectId }) => toShownId(objectId))}
          {row('Type', (plan) =>
            [plan.metalLevel, plan.planType, plan.isHsaEligible && 'HSA-eligible']
              .filter(Boolean)
              .join(' · '),
          )}
        </tbody>
        <tbody class="totals">
          {row('Total monthly premium', ({ premium }) => toPremium(premium))}
          {row('Employees pay each month', ({ employeeCost }) => toPremium(employeeCost))}
          {row('Employer pays each month', ({ employerCost }) => (
            <>
              {toPremium(employerCost)} <small>{toDollars(12 * employerCost)} a year</small>
            </>
          ))}
        </tbody>
        <tbody>
          {row('Deductible, person / family', (plan) => showLimits(plan.deductible, plan.familyDeductible))}
          {plans.some(({ drugDeductible }) => drugDeductible) &&
            row('Separate drug deductible', ({ drugDeductible }) => toDollars(drugDeductible))}
          {row('Out-of-pocket maximum, person / family', (plan) =>
            showLimits(plan.outOfPocketLimit, plan.familyOutOfPocketLimit),
          )}
          {plans[0]?.services?.map(({ service }, at) =>
            row(toServiceName(service), (plan) => showService(plan, at)),
          )}
        </tbody>
      </table>
      <p>Benefits are in network. Each plan’s Summary of Benefits and Coverage (SBC) has the details.</p>
      <SbcLinks plans={plans.map((plan) => ({ name: toPlanName(plan), url: plan.documents?.['sbc'] }))} />
    </section>
  );
}

function Shares({ report: { census }, plans }: Proposed) {
  const shares = plans.map((plan) => listShares(census, plan));
  return (
    <section class="employer">
      <h2>What each employee pays each month</h2>
      <table>
        <Head titles={['Employee', ...plans.map(toPlanName)]} />
        <tbody class="totals">
          {shares[0]?.map((employee, at) => (
            <Row
              key={employee.row}
              name={
                <>
                  {toName(employee)} <small>{describeTier(employee)}</small>
                </>
              }
              cells={shares.map((all, plan) => (
                <span key={plan}>
                  {showAmount(all[at]?.employeeCost)}{' '}
                  <small>Employer: {showAmount(all[at]?.employerCost)}</small>
                </span>
              ))}
            />
          ))}

          <Row name="All employees" cells={plans.map(({ employeeCost }) => toPremium(employeeCost))} />
        </tbody>
      </table>
    </section>
  );
}

function Ichra({ report }: Pick<Proposed, 'report'>) {
  const tested = listLines(report).filter(({ result }) => result?.isAffordable !== undefined);
  return (
    <section class="employer">
      <h2>Monthly amounts for each employee</h2>
      <table>
        <Head
          titles={[
            'Employee',
            'Lowest silver premium',
            'Allowance',
            'Employee pays',
            'Affordable up to',
            'Affordable',
            'Minimum allowance',
          ]}
        />
        <tbody>
          {tested.map((line) => {
            const { countyName, lowestSilver, allowance, employeeCost, affordableCost, ...result } =
              line.result ?? {};
            const amounts = [lowestSilver, allowance, employeeCost, affordableCost].map(showAmount);
            return (
              <Row
                key={line.row}
                name={
                  <>
                    {toName(line)} <small>{countyName}</small> <span class="tag">{labelMedicare(line)}</span>
                  </>
                }
                cells={[
                  ...amounts,
                  result.isAffordable ? 'Yes' : <b key="no">No</b>,
                  showAmount(result.minimumAllowance),
                ]}
              />
            );
          })}
        </tbody>
      </table>
    </section>
  );
}

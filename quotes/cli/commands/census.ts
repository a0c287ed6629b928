import { apiOptions } from '../../../cli/commands/api-options.ts';
import { printLines } from '../../../cli/import/review-columns.ts';
import { readAmount, readDay, readNumber } from '../../../files/sheets/cells.ts';
import { defineCommand, UsageError, type Values } from '../../../src/commands/command.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import { onInterrupt } from '../../../src/lib/terminal/interrupt.ts';
import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import type { GroupQuote } from '../../../src/plan/types.ts';
import { readCensus } from '../../people-files/census/read-census.ts';
import {
  describeCensus,
  describeMedicare,
  listNotes,
  listProblems,
  listWarnings,
  type Report,
  toReportSheets,
} from '../../people-files/census/report.ts';
import { type Terms, toGroupRequest } from '../../people-files/census/terms.ts';
import { describeRefusal } from '../../people-files/refusals.ts';
import { openFiles } from '../census/files.ts';
import { fileOptions, readWithReview, shorten } from '../census/review.ts';
import { fromOption, openQuoterOrExamples } from '../quote/quoter.ts';

const options = {
  effective: {
    value: 'DATE',
    text: 'The first day of coverage, such as 2027-01-01. Ages count on this day.',
  },
  out: { value: 'FILE', text: 'The workbook to write: .xlsx.' },
  zip: { value: 'ZIP', text: "Small group: the employer's ZIP code." },
  county: { value: 'FIPS', text: "Small group: the employer's county, instead of --zip or with it." },
  employee: {
    value: 'SHARE',
    text: 'Small group: what the employer pays for each employee, such as 75% or 300.00 a month.',
  },
  dependents: { value: 'SHARE', text: "Small group: the same for each employee's dependents together." },
  ichra: { value: 'AMOUNT', text: 'Tests an ICHRA with this monthly allowance instead.' },
  ...fileOptions,
  org: { value: 'ORG', text: 'Quotes the plans of this organization.' },
  ...fromOption,
  ...apiOptions,
} as const;

export const census = defineCommand(
  'census',
  "quote an employer's census",
  {
    purpose:
      'Prices small-group plans for a census, or tests an individual coverage HRA (ICHRA) for affordability, and writes a ' +
      'workbook. Names and dates of birth are never sent to the API. ' +
      'The plans are those of --from, or else of the running Planbase. Before its first start, they are fictional.',
    operands: [['FILE', 'The census, as CSV or xlsx. examples/census.csv shows the usual columns.']],
    options,
    exitCodes:
      '1 if a column needs your decision. Also 1 if a row could not be used or no plan was found; the workbook is then still written.',
    examples: [
      'census examples/census.csv --effective 2027-01-01 --zip 77002 --employee 75% --out quote.xlsx',
      'census examples/census.csv --effective 2027-01-01 --ichra 400 --out ichra.xlsx',
    ],
  },
  async ({ values, operands, env }) => {
    const terms = readTerms(values);
    const { file, out, write } = await openFiles('census', operands, values.out);
    const signal = onInterrupt();
    const read = await readWithReview(values, (corrections) =>
      readCensus(file, terms.kind, terms.effectiveDate, corrections),
    );
    const quoter = await openQuoterOrExamples(values, env, signal, { isForWorkbook: true });
    const response = await quoter.post('/v1/group-quotes', toGroupRequest(read, terms));
    if (!response.ok) {
      const refusal = describeRefusal(await response.json().catch(() => undefined), response.status);
      throw new ExplainedError(`The census was not quoted: ${refusal}`);
    }
    const report = { census: read, terms, quote: (await response.json()) as GroupQuote };
    await write(toReportSheets(report), quoter.origin, signal);

    const problems = listProblems(report);
    printLines([...shorten(problems), ...shorten(listNotes(report)), ...listWarnings(report)]);
    for (const line of [describeCensus(report), summarize(report), describeMedicare(report) ?? []].flat())
      console.log(toPrintable(line));
    console.error(`The quote is in ${out}.`);
    return problems.length > 0 || report.quote.total === 0 ? 1 : 0;
  },
);

function readTerms(values: Values<typeof options>): Terms {
  const { zip, county, org } = values;
  const effectiveDate = readDay(values.effective ?? '');
  if (effectiveDate === undefined)
    throw new UsageError('Give the first day of coverage: --effective 2027-01-01.');
  const common = { effectiveDate, ...(org && { org }) };
  if (values.ichra !== undefined) {
    const allowance = readAmount(values.ichra);
    if (allowance === undefined) throw new UsageError('--ichra takes a monthly amount, such as 400.');
    if ((zip ?? county ?? values.employee ?? values.dependents) !== undefined)
      throw new UsageError('--zip, --county, --employee and --dependents do not apply to an ICHRA.');
    return { ...common, kind: 'ichra', allowance };
  }
  if ((zip ?? county) === undefined)
    throw new UsageError(
      "Give the employer's --zip or --county for small-group plans, or --ichra with an allowance.",
    );
  const contribution = {
    employee: readShare('--employee', values.employee),
    dependents: readShare('--dependents', values.dependents),
  };
  return {
    ...common,
    kind: 'small-group',
    contribution,
    ...(zip && { zipCode: zip }),
    ...(county && { county }),
  };
}

/** A bare 75 could be a percentage or dollars, and so could 0.75. */
function readShare(option: string, text = '0') {
  const number = (text.endsWith('%') ? readNumber(text.slice(0, -1)) : readAmount(text)) ?? Number.NaN;
  if (text.endsWith('%')) {
    if (number <= 100) return { percent: number };
  } else if (number === 0 || number > 100 || (number > 1 && /^\$|\.\d\d$/.test(text)))
    return { amount: number };
  throw new UsageError(`${option} takes a percentage such as 75%, or monthly dollars such as 75.00.`);
}

function summarize({ quote }: Report): string {
  const { kind, items: [lowest] = [], total, affordableTotal, minimumAllowance } = quote;
  if (kind === 'ichra') {
    if (minimumAllowance === undefined) return 'Nobody could be tested.';
    return `The ICHRA is affordable for ${affordableTotal}. From ${toMoney(minimumAllowance)} a month, it is for all who were tested.`;
  }
  if (lowest === undefined) {
    const cause = quote.assumptions.find(({ code }) => code === 'no-small-group-plans');
    const line = `No ${quote.planYear} small-group plan can be quoted in ${quote.countyName}.`;
    return cause === undefined ? line : `${line} ${cause.text}`;
  }
  const { planName, objectId, premium, employerCost } = lowest;
  return `Lowest premium of ${total}: ${planName ?? objectId}, ${toMoney(premium)} a month, of which the employer pays ${toMoney(employerCost)}.`;
}

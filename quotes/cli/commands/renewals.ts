import { apiOptions } from '../../../cli/commands/api-options.ts';
import { printLines } from '../../../cli/import/review-columns.ts';
import { defineCommand, UsageError } from '../../../src/commands/command.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { onInterrupt } from '../../../src/lib/terminal/interrupt.ts';
import type { Quote } from '../../../src/plan/types.ts';
import { describeClient, listGroups, needsCall } from '../../people-files/book/groups.ts';
import { readBook } from '../../people-files/book/read-book.ts';
import { type Renewed, renewBook } from '../../people-files/book/renew-book.ts';
import {
  describeRenewals,
  listNotes,
  listProblems,
  listWarnings,
  toRenewalSheets,
} from '../../people-files/book/report.ts';
import { describeRefusal } from '../../people-files/refusals.ts';
import { openFiles } from '../census/files.ts';
import { fileOptions, readWithReview, shorten } from '../census/review.ts';
import { fromOption, openQuoterOrExamples } from '../quote/quoter.ts';

const options = {
  year: { value: 'YEAR', text: 'The plan year to renew for, such as 2027. Ages count on its first day.' },
  out: { value: 'FILE', text: 'The workbook to write: .xlsx.' },
  ...fileOptions,
  org: { value: 'ORG', text: 'Quotes the plans of this organization.' },
  ...fromOption,
  ...apiOptions,
} as const;

export const renewals = defineCommand(
  'renewals',
  "quote the renewals of a broker's clients",
  {
    purpose:
      'Groups the clients by urgency, and says what to tell each. ' +
      "The workbook also has both years' premiums after the tax credit, " +
      'the successor plan, and the cheapest plan of the same metal level. Names and dates of birth are never sent to the API. ' +
      'The plans are those of --from, or else of the running Planbase. Before its first start, they are fictional.',
    operands: [['FILE', 'The clients, as CSV or xlsx. examples/clients.csv shows the usual columns.']],
    options,
    exitCodes:
      '1 if a column needs your decision, or if a client could not be quoted; the workbook then has the others.',
    examples: ['renewals examples/clients.csv --year 2027 --out renewals.xlsx'],
  },
  async ({ values, operands, env }) => {
    const { year = '', org } = values;
    if (!/^2\d{3}$/.test(year)) throw new UsageError('Give the plan year to renew for: --year 2027.');
    const { file, out, write } = await openFiles('client list', operands, values.out);
    const signal = onInterrupt();
    const book = await readWithReview(values, (corrections) => readBook(file, Number(year), corrections));
    const quoter = await openQuoterOrExamples(values, env, signal, { isForWorkbook: true });
    const result = await renewBook(book, async (request) => {
      // Quotes from a folder wait for nothing, so Ctrl-C would not be noticed.
      await new Promise(setImmediate);
      signal.throwIfAborted();
      const response = await quoter.post('/v1/quotes', { ...request, ...(org && { org }) });
      if (response.ok) return (await response.json()) as Quote;
      const refusal = describeRefusal(await response.json().catch(() => undefined), response.status);
      if (response.status === 422) return { refusal };
      throw new ExplainedError(`The clients were not quoted: ${refusal}`);
    });
    await write(toRenewalSheets(result), quoter.origin, signal);

    const problems = listProblems(result);
    printLines([...shorten(problems), ...shorten(listNotes(result)), ...listWarnings(result)]);
    printLines(['', ...describeGroups(result.rows)]);
    console.log(describeRenewals(result));
    console.error(`The renewals are in ${out}.`);
    return problems.length > 0 ? 1 : 0;
  },
);

/** The problems are printed above, and the workbook has the clients that need no call. */
function describeGroups(rows: readonly Renewed[]): string[] {
  return listGroups(rows).flatMap(({ name, title, text, due, rows }) => {
    const listed = needsCall(name) ? rows.filter(({ quote, client }) => quote ?? client.newPolicy) : [];
    const lines = listed.map((row) => {
      const { name, phone } = row.client;
      const advice = describeClient(row);
      return `${[name || `Row ${row.client.row}`, phone].filter(Boolean).join(', ')}: ${advice.title} ${advice.text}`;
    });
    return [
      `${title} (${rows.length.toLocaleString('en-US')}). ${text} ${due}`.trim(),
      ...shorten(lines).map((line) => `  ${line}`),
      '',
    ];
  });
}

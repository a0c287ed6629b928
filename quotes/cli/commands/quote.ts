import { apiOptions } from '../../../cli/commands/api-options.ts';
import { defineCommand, UsageError } from '../../../src/commands/command.ts';
import { findNow } from '../../../src/lib/days.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import { onInterrupt, unlessAborted } from '../../../src/lib/terminal/interrupt.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { quotePolicy } from '../../rules/quote/policy.ts';
import { quoteAsAdvised } from '../quote/advise.ts';
import { addDrugs, noteLeftOutDrugs } from '../quote/drugs.ts';
import { describeQuote } from '../quote/print.ts';
import { explainRefusal, fromOption, openQuoterOrExamples } from '../quote/quoter.ts';
import { householdOptions, readRequest, toRequest } from '../quote/request.ts';
import { toDay } from '../quote/situation-options.ts';

export const quote = defineCommand(
  'quote',
  'quote plans for a household',
  {
    usage: '--zip ZIP --age AGE… [--income AMOUNT] [options]',
    purpose:
      "Prints a household's tax credit and the plans that it can buy. The plans are those of --from, or else of the " +
      'running Planbase, or else the fictional examples. The output says which.',
    options: {
      ...householdOptions,
      request: {
        value: 'FILE',
        text: 'Take the body of POST /v1/quotes from this file instead; - is standard input.',
      },
      'full-price': { text: 'Show the plans even if everyone probably qualifies for a public program.' },
      json: {
        text: "Print the API's answer, or its problem, as JSON. It is for one shared policy, and by default for all of the newest year.",
      },
      ...fromOption,
      org: { value: 'ORG', text: 'Quote the plans of this organization.' },
      ...apiOptions,
    },
    exitCodes: '1 if the request was refused.',
    examples: [
      'quote --zip 77004 --age 34 --age 8 --income 38000 --sort expected',
      'quote --zip 77004 --age 58 --drug "eliquis 5 mg+price=550" --drug "lipitor 20"',
      'quote --zip 77004 --age 55 --income 62000 --coverage-ends 2027-06-30',
      'quote --zip 77004 --age 29,29 --income 58000 --job-offer 1 --employee-premium 150 --family-premium 400',
      'quote --from site --zip 77004 --age 40 --age 42+covered --income 45000',
      'quote --from https://plans.example.com --request household.json --json',
    ],
  },
  async ({ values, env }) => {
    const { request: file, json, org } = values;
    const names = Object.keys(householdOptions) as (keyof typeof householdOptions)[];
    const other = names.find((name) => [values[name]].flat().some(Boolean));
    if (file !== undefined && other !== undefined)
      throw new UsageError(`Give --request or --${other}, not both.`);
    const household = file === undefined ? toRequest(values) : undefined;
    let given = file === undefined ? household : await readRequest(file);
    const signal = onInterrupt();
    const quoter = await unlessAborted(signal, openQuoterOrExamples(values, env, signal));
    if (household !== undefined && values.drug.length > 0)
      given = await unlessAborted(signal, addDrugs(household, values.drug, quoter, org));

    async function ask(body: unknown): Promise<Quote> {
      const response = await unlessAborted(
        signal,
        quoter.post('/v1/quotes', org === undefined ? body : { org, ...(body as object) }),
      );
      if (json) {
        console.error(toPrintable(`The plans are ${quoter.origin}.`));
        // The escapes of `toPrintable` are those of JSON.
        await Bun.write(Bun.stdout, `${toPrintable(await response.clone().text())}\n`);
      }
      if (!response.ok) {
        const reason = (await explainRefusal(response)).replace(
          'Send the county',
          'Add --county with the code of the county',
        );
        throw new ExplainedError(`The household was not quoted: ${reason}`);
      }
      return (await response.json()) as Quote;
    }

    async function advise(): Promise<Quote> {
      // A file or a year names its own period. Otherwise, it begins when coverage can.
      const isAsGiven = file !== undefined || values.year !== undefined;
      const chosen = !isAsGiven && { effectiveDate: toDay(values, 'effective') };
      // A file may hold anything. Once it has been answered, it is a valid request.
      const request = { ...(given as object), ...chosen } as QuoteRequest;
      const view = { lastCoveredDay: toDay(values, 'coverage-ends'), showsFullPrice: values['full-price'] };
      const now = findNow();
      const advised = isAsGiven
        ? await quotePolicy(request, await ask(given), ask)
        : await quoteAsAdvised(request, ask, now, view.lastCoveredDay);
      console.log(describeQuote(request, advised, quoter.origin, now, view).join('\n'));
      return advised;
    }

    const answer = await (json ? ask(given) : advise());
    for (const line of noteLeftOutDrugs(values.drug, answer)) console.error(line);
    return 0;
  },
);

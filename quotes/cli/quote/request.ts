/** The request of `quote`, from its options or from a file. */

import { userPath } from '../../../cli/user-path.ts';
import { readAmount } from '../../../files/sheets/cells.ts';
import { readChunks, readText } from '../../../files/text/decode.ts';
import { type Options, UsageError, type Values } from '../../../src/commands/command.ts';
import { findNow } from '../../../src/lib/days.ts';
import { toReason } from '../../../src/lib/error-reason.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { parseJson } from '../../../src/lib/json/parse.ts';
import type { QuotePerson, QuoteRequest } from '../../../src/plan/types.ts';
import { situationOptions, toSituation } from './situation-options.ts';

const facts: ReadonlyMap<string, Partial<QuotePerson>> = new Map([
  ['tobacco', { usesTobacco: true }],
  ['pregnant', { isPregnant: true }],
  ['covered', { needsCoverage: false }],
  ['other-plan', { needsCoverage: false, hasOtherPlan: true }],
  ['no-credit', { isCreditEligible: false }],
  ['denied', { program: 'none' }],
  ['tribal', { isTribalMember: true }],
  ['low-use', { pastUse: 'low' }],
  ['medium-use', { pastUse: 'medium' }],
  ['high-use', { pastUse: 'high' }],
]);

const sorts: ReadonlyMap<string, QuoteRequest['sort']> = new Map([
  ['expected', 'expectedYearlyCost'],
  ['premium', 'netPremium'],
  ['worst-case', 'worstCase'],
  ['deductible', 'deductible'],
]);

export const householdOptions = {
  zip: { value: 'ZIP', text: "The household's ZIP code." },
  county: { value: 'FIPS', text: 'Its county, instead of --zip or with it.' },
  age: {
    value: 'AGE',
    isRepeated: true,
    text: 'One person; repeat it for each. Add +tobacco, +pregnant, +tribal, +no-credit, +denied for someone whom Medicaid or CHIP turned down, +covered for someone who needs no plan, or +other-plan for someone with another Marketplace plan. For the expected cost, add +low-use, +medium-use, or +high-use for 0-3, 4-19, or more visits and fills last year.',
  },
  income: {
    value: 'AMOUNT',
    text: "The household's income for the year. Without it, premiums are before any tax credit.",
  },
  ...situationOptions,
  drug: {
    value: 'DRUG',
    isRepeated: true,
    text: 'A prescription drug by name or RxCUI, such as "eliquis 5 mg"; repeat it for each. Add +price=550 for the full price of one fill, +fills=4 instead of 12 a year, or +person=2 for the second --age.',
  },
  year: { value: 'YEAR', text: 'The plan year. Default: the one in which coverage can start.' },
  metal: { value: 'LEVEL', isRepeated: true, text: 'Only plans of these metal levels, such as Silver,Gold.' },
  sort: {
    value: 'ORDER',
    text: 'Lowest first: expected, premium, worst-case, or deductible. "expected" adds what each plan will probably cost, and the plans to start with. Default: premium, or with --drug the yearly cost.',
  },
  'by-income': { text: 'Add a table of every income limit, with the monthly premium between them.' },
  limit: { value: 'N', text: 'How many plans to show. Default: 20.' },
} as const satisfies Options;

/** The quote itself checks the ranges. */
export function toRequest(values: Values<typeof householdOptions>, now = findNow()) {
  const { zip, county, age, income, year, metal, limit } = values;
  if ((zip ?? county) === undefined) throw new UsageError('Give the place: --zip 77004.');
  if (age.length === 0) throw new UsageError("Give each person's age: --age 34 --age 8.");
  const amount = income === undefined ? undefined : readAmount(income);
  if (income !== undefined && amount === undefined)
    throw new UsageError('--income takes dollars a year, such as 38000.');
  const sort = values.sort === undefined ? undefined : sorts.get(values.sort);
  if (values.sort !== undefined && sort === undefined)
    throw new UsageError(`--sort takes one of: ${[...sorts.keys()].join(', ')}.`);
  const household = {
    people: age.flatMap((text) => text.split(',')).map(toPerson),
    income: amount,
    planYear: year === undefined ? undefined : toInteger('--year', year),
  };
  return {
    zipCode: zip,
    county,
    ...household,
    ...toSituation(values, household, now),
    filter:
      metal.length === 0
        ? undefined
        : { metalLevel: metal.flatMap((text) => text.split(',').flatMap((level) => level.trim() || [])) },
    sort,
    include: [
      ...(sort === 'expectedYearlyCost' ? ['picks'] : []),
      ...(values['by-income'] ? ['byIncome'] : []),
    ],
    limit: limit === undefined ? undefined : toInteger('--limit', limit),
  };
}

function toPerson(text: string): QuotePerson {
  const [age = '', ...words] = text.split('+');
  if (!words.every((word) => facts.has(word)))
    throw new UsageError(
      `After an age, --age takes only ${[...facts.keys()].map((word) => `+${word}`).join(', ')}.`,
    );
  return Object.assign({ age: toInteger('--age', age) }, ...words.map((word) => facts.get(word)));
}

export function toInteger(option: string, text: string): number {
  if (!/^\d{1,4}$/.test(text)) throw new UsageError(`${option} takes a whole number.`);
  return Number(text);
}

/** @param name a path, or `-` for standard input */
export async function readRequest(name: string): Promise<unknown> {
  const file = name === '-' ? Bun.stdin : Bun.file(userPath(name));
  const text = await readText(readChunks(file)).catch((cause) => {
    throw new ExplainedError(`The request cannot be read: ${toReason(cause)}`, { cause });
  });
  const parsed = parseJson(Buffer.from(text), {
    notUtf8: 'is not UTF-8',
    invalid: (fault) =>
      `is not valid JSON${fault ? `: at line ${fault.line}, column ${fault.column}, ${fault.problem}` : ''}`,
    ambiguous: ({ line, column, problem }) => `is ambiguous: at line ${line}, column ${column}, ${problem}`,
  });
  if ('detail' in parsed) throw new ExplainedError(`The request ${parsed.detail}.`);
  return parsed.value;
}

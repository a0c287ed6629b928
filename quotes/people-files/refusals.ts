/** Puts the API's refusal of a quote into a broker's words. The API's own are for programmers, and name its properties. */
import { describeProblem } from '../../src/lib/describe-problem.ts';

const checkPlan =
  'The current plan was not sold where this client lives, or the plans there are not loaded. Check the ZIP code and the plan.';

/** By the last step of the pointer. These can fail in only one way that a file or a form allows. */
const sentences: Readonly<Record<string, string>> = {
  currentPlan: checkPlan,
  householdSize: 'The household size must be at least the number of people who are listed, and at most 50.',
  people: 'A household needs at least one person who is covered, and can have at most 20 people.',
};

const subjects: Readonly<Record<string, string>> = {
  age: 'An age',
  allowance: 'The monthly allowance',
  amount: 'What the employer pays',
  county: 'The county',
  effectiveDate: 'The effective date',
  income: 'The yearly income',
  percent: 'The percentage that the employer pays',
  planYear: 'The plan year',
  previousIncome: 'The previous income',
  zipCode: 'The ZIP code',
};

export function describeRefusal(body: unknown, status: number): string {
  // The body may not be a problem document, which is why every property is optional.
  const { errors: [first] = [] } = (body ?? {}) as {
    errors?: readonly { pointer?: string; detail: string }[];
  };
  const name = first?.pointer?.split('/').at(-1) ?? '';
  const subject = subjects[name];
  if (first === undefined || subject === undefined) return sentences[name] ?? describeProblem(body, status);
  // Some details are whole sentences already.
  if (first.detail.endsWith('.')) return first.detail;
  const detail = first.detail.replace(
    /([<>])= (\d+)/,
    (_, sign, limit) => `at ${sign === '<' ? 'most' : 'least'} ${Number(limit).toLocaleString('en-US')}`,
  );
  return `${subject} ${detail}.`;
}

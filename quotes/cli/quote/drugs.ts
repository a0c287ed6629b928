/** `quote --drug`: finds drugs by name in this process, and shows how each plan covers them. */

import { readAmount } from '../../../files/sheets/cells.ts';
import { UsageError } from '../../../src/commands/command.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import { toDollars } from '../../../src/plan/care/cost-sharing.ts';
import { toServiceName } from '../../../src/plan/care/service-words.ts';
import type {
  DrugNames,
  Prescription,
  Quote,
  QuotedDrug,
  QuoteItem,
  QuotePerson,
} from '../../../src/plan/types.ts';
import { nameProduct } from '../../rules/drugs/catalog.ts';
import { isUncoveredSpecialty, listRestrictions, nameDrug } from '../../rules/drugs/notes.ts';
import { openSearch } from '../../rules/drugs/search.ts';
import { coverageLabels } from '../../rules/drugs/wording.ts';
import { explainRefusal, type Quoter } from './quoter.ts';
import { toInteger } from './request.ts';

const maxChoices = 15;

/** Returns the request with the drugs of the options, by default sorted by yearly cost. */
export async function addDrugs<
  Request extends { readonly people: readonly QuotePerson[]; readonly sort: string | undefined },
>(request: Request, options: readonly string[], quoter: Quoter, org: string | undefined) {
  const asked = options.map((text) => readOption(text, request.people.length));
  const isCode = (name: string) => /^\d+$/.test(name);
  const names = asked.every(({ name }) => isCode(name)) ? { items: [] } : await readNames(quoter, org);
  const search = openSearch(names);
  const people = request.people.map((person, at) => ({
    ...person,
    drugs: asked
      .filter((each) => each.person === at + 1)
      .map(({ name, amounts }) => ({ rxcui: isCode(name) ? name : findCode(name, search), ...amounts })),
  }));
  if (people.some(({ drugs }) => new Set(drugs.map(({ rxcui }) => rxcui)).size < drugs.length))
    throw new UsageError('--drug names the same drug twice for one person. For more fills, add +fills=N.');
  return { ...request, people, sort: request.sort ?? 'yearlyCost' };
}

/** Says whose drugs no plan shows. */
export function noteLeftOutDrugs(options: readonly string[], { people }: Quote): string[] {
  const takers = new Set(options.map((text) => readOption(text, people.length).person));
  return [...takers]
    .filter((person) => !people[person - 1]?.isQuoted)
    .map(
      (person) => `The drugs of person ${person} are left out, because that person is not on this policy.`,
    );
}

function readOption(text: string, peopleCount: number) {
  const [name = '', ...settings] = text.split(/\+(?=\w+=)/);
  const amounts: Omit<Prescription, 'rxcui'> = {};
  let person = 1;
  for (const [key, value = ''] of settings.map((each) => each.trim().split('='))) {
    const price = key === 'price' ? readAmount(value) : undefined;
    if (price !== undefined) amounts.price = price;
    else if (key === 'fills') amounts.fills = toInteger('+fills', value);
    else if (key === 'person') person = toInteger('+person', value);
    else throw new UsageError('After a name, --drug takes only +price=DOLLARS, +fills=N, and +person=N.');
  }
  if (person < 1 || person > peopleCount)
    throw new UsageError(`+person must be from 1 to ${peopleCount}, in the order of --age.`);
  return { name: name.trim(), person, amounts };
}

async function readNames(quoter: Quoter, org: string | undefined): Promise<DrugNames> {
  const response = await quoter.get(
    `/v1/drug-names${org === undefined ? '' : `?org=${encodeURIComponent(org)}`}`,
  );
  if (!response.ok)
    throw new ExplainedError(`Drugs cannot be found by name. ${await explainRefusal(response)}`);
  // The API returns what the contract says.
  return (await response.json()) as DrugNames;
}

/** Many drugs have similar names, so it takes only a clear match, and otherwise lists the choices. */
function findCode(name: string, search: ReturnType<typeof openSearch>): string {
  const matches = search(name, maxChoices);
  const [best] = matches;
  if (best === undefined)
    throw new ExplainedError(toPrintable(`No drug matches "${name}". Try fewer words.`));
  const [product] = best.products;
  if (best.isClear && product !== undefined) return product.rxcui;
  const choices = matches.flatMap((match) =>
    match.products.map((each) => `  --drug ${each.rxcui.padEnd(8)} ${nameProduct(match, each)}`),
  );
  const rest = choices.length > maxChoices ? ['For other choices, add the strength.'] : [];
  const lines = [`Which drug do you mean by "${name}"?`, ...choices.slice(0, maxChoices), ...rest];
  throw new ExplainedError(lines.map(toPrintable).join('\n'));
}

const describeCoverage = ({ coverage }: QuotedDrug): string =>
  coverage === 'generic-listed' ? 'only its generic is covered' : coverageLabels[coverage].toLowerCase();

/** Returns the lines below a plan. */
export function describeDrugs(
  item: QuoteItem | undefined,
  hasExpectedCost: boolean,
  period: string,
): string[] {
  if (item?.drugs === undefined) return [];
  const { yearlyCost, drugListDate } = item;
  const facts = [
    !hasExpectedCost &&
      yearlyCost !== undefined &&
      `${period === 'a year' ? 'Yearly cost' : `Cost ${period}`} with premiums: ${toDollars(yearlyCost)}.`,
    drugListDate !== undefined && `Drug list of ${drugListDate}.`,
  ];
  return [...item.drugs.map((drug) => describeDrug(drug, period)), facts.filter(Boolean).join(' ')];
}

function describeDrug(drug: QuotedDrug, period: string): string {
  const { listedAs, tier } = drug;
  const facts = [
    listedAs === undefined ? describeCoverage(drug) : `covered as ${listedAs}`,
    tier,
    ...listRestrictions(drug),
    describeCost(drug, period),
    drug.firstMonthCost !== undefined && `about ${toDollars(drug.firstMonthCost)} of it in the first month`,
  ];
  return `${nameDrug(drug)}: ${facts.filter(Boolean).join(', ')}.`;
}

/** An exact cost if there is one, and otherwise the estimate with what it assumes. */
function describeCost(drug: QuotedDrug, period: string): string {
  const { coverage, cost, estimatedCost, estimate } = drug;
  if (cost !== undefined) return `adds ${toDollars(cost)} ${period}`;
  if (estimate === undefined) return 'cost unknown';
  const { price, priceSource, service, isServiceAssumed, otherService, otherCost } = estimate;
  if (isUncoveredSpecialty(drug)) return 'you pay its full price; add +price to see the cost';
  const as = (code: string | undefined) =>
    code === undefined ? 'free' : `as ${toServiceName(code).toLowerCase()}`;
  const assumed = [
    priceSource !== 'request' && `at a typical ${toDollars(price)} a fill`,
    isServiceAssumed && as(service),
    otherCost !== undefined &&
      otherCost !== estimatedCost &&
      `or ${toDollars(otherCost)} ${as(otherService)}`,
  ].filter(Boolean);
  const condition = coverage === 'unknown' && service !== undefined ? ' if covered' : '';
  return `about ${toDollars(estimatedCost)} ${period}${condition}${assumed.length === 0 ? '' : ` (${assumed.join(', ')})`}`;
}

/** Where the plans of an answer come from. */
import { toLongDay } from '../../../src/lib/days.ts';
import type { Market } from '../../../src/plan/rating/market.ts';
import type { Note, PlanSource } from '../../../src/plan/types.ts';

const undeclared: PlanSource = { landscape: 'unchecked' };

/** Returns undefined for a market without plans. */
export const findSource = ({ cards, source }: Market): PlanSource | undefined =>
  cards.length === 0 ? undefined : (source ?? undeclared);

/** The landscape file has only individual medical plans on the exchange, so it says nothing about others. */
export function toUnchecked(source: PlanSource | undefined): PlanSource | undefined {
  if (source === undefined) return undefined;
  const { isEdited: _, ...origin } = source;
  return { ...origin, landscape: 'unchecked' };
}

/** An empty list must not read as "none are sold here". */
export const describeNoPlans = (place: string, planYear: number | undefined): string =>
  `No ${planYear === undefined ? '' : `${planYear} `}plans are loaded for ${place}, although insurers may sell them there.`;

/** Returns what holds for all of several counties. Those without plans do not count. */
export function mergeSources(all: readonly (PlanSource | undefined)[]): PlanSource | undefined {
  const sources = all.filter((source) => source !== undefined);
  if (sources.length === 0) return undefined;
  const [publisher, ...otherPublishers] = new Set(sources.map((source) => source.publisher));
  // Files without a date may be the oldest.
  const [date] = sources.map((source) => source.date ?? '').sort();
  const has = (landscape: PlanSource['landscape']) => sources.some((each) => each.landscape === landscape);
  return {
    ...(publisher !== undefined && otherPublishers.length === 0 && { publisher }),
    ...(date && { date }),
    landscape: has('differs') ? 'differs' : has('unchecked') ? 'unchecked' : 'agrees',
    ...(!has('differs') && sources.some(({ isEdited }) => isEdited) && { isEdited: true }),
  };
}

const maxNamedCounties = 5;

/** Such as `Harris County, TX; Dallas County, TX`, with a count in place of a long list. */
export function nameCounties(names: readonly string[]): string {
  const more = names.length - maxNamedCounties;
  return [...names.slice(0, maxNamedCounties), ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}

/** The note `landscape-differs` of an answer for several counties, given the source of each by its name. */
export function noteDifferences(sources: ReadonlyMap<string, PlanSource | undefined>): Note[] {
  const names = [...sources].flatMap(([name, source]) => (source?.landscape === 'differs' ? name : []));
  if (names.length === 0) return [];
  const text = `Some plans or prices differ from the list that CMS publishes for HealthCare.gov, so the results may be wrong for ${nameCounties(names)}.`;
  return [{ code: 'landscape-differs', text }];
}

const landscapeTexts: Readonly<Record<PlanSource['landscape'] | 'edited', string>> = {
  edited: "Some were edited after they were checked against CMS's landscape file.",
  agrees: "They agree with CMS's landscape file.",
  differs: "Some differ from CMS's landscape file.",
  unchecked: "They were not checked against CMS's landscape file.",
};

/** Returns the credit line of a terminal or a workbook; undefined if neither the publisher nor the date is known. */
export function describeSource(source: PlanSource | undefined): string | undefined {
  const origin = describeOrigin(source);
  return source && origin && `${origin} ${landscapeTexts[source.isEdited ? 'edited' : source.landscape]}`;
}

/** Returns the credit line for shoppers, who get a note instead if the landscape file differs. */
export function creditSource(source: PlanSource | undefined): string | undefined {
  const origin = describeOrigin(source);
  return origin && source?.isEdited ? `${origin} Some were edited afterward.` : origin;
}

function describeOrigin(source: PlanSource | undefined): string | undefined {
  if (source === undefined || (source.publisher ?? source.date) === undefined) return undefined;
  const { publisher = 'an unnamed source', date } = source;
  const name = publisher === 'CMS' ? 'the Centers for Medicare & Medicaid Services (CMS)' : publisher;
  const day = date && toLongDay(date);
  return `Plans and rates come from ${name}, ${day ? `as of ${day}` : 'in files without a date'}.`;
}

export const isYearOver = (planYear: number, now: Date): boolean => now.getFullYear() > planYear;

export const warnIfYearIsOver = (planYear: number, now: Date): string | undefined =>
  isYearOver(planYear, now)
    ? `Plan year ${planYear} is over. These plans and prices are no longer for sale.`
    : undefined;

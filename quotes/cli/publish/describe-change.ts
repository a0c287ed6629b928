/** Describes what a run of `publish` does to a market (the plans of one state and year). */

import { count } from '../../../src/lib/count.ts';
import type { MarketEntry } from '../../published/format.ts';
import { law } from '../../rules/subsidy/law.ts';
import type { Change } from './choose-markets.ts';
import type { Comparison } from './compare.ts';

/** Returns a summary line, followed by indented lines with the details. */
export function describeChange(change: Change): string[] {
  const { state, planYear, result, reasons, former, entry, comparison, outdated } = change;
  const name = `${state} ${planYear}`;
  if (result === 'held')
    return [
      `${name}: held${former ? `, so it keeps its ${describePlans(former)}` : ''}.`,
      ...reasons.map(toDetail),
      ...(outdated ? [describeOutdated(outdated)] : []),
    ];
  if (entry === undefined) return [`${name}: removed.`];
  if (comparison === undefined) return [`${name}: ${describePlans(entry)}, unchanged.`];
  const isResized = former !== undefined && former.planCount !== entry.planCount;
  const size = isResized
    ? `, replacing ${former.planCount.toLocaleString('en-US')}`
    : former === undefined
      ? ''
      : ', changed';
  return [
    `${name}: ${describePlans(entry)}${size}.${explainNoCredit(planYear, comparison)}`,
    `  ${describeFigures(comparison, law[planYear] !== undefined)}.`,
    ...comparison.changes.map(toDetail),
    ...reasons.map((reason) => `  Confirmed by --remove-missing: ${reason}.`),
  ];
}

const toDetail = (clause: string): string => `  ${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`;

const describeOutdated = ({ length }: readonly string[]): string =>
  `  The plans that it keeps differ from the landscape file in ${count(length, 'county', 'counties')}. Quotes there get a note.`;

const describePlans = ({ planCount, counties }: MarketEntry): string =>
  `${count(planCount, 'plan variant')} in ${count(counties.split(' ').filter(Boolean).length, 'county', 'counties')}`;

function explainNoCredit(planYear: number, { after, isWhole }: Comparison): string {
  if (!isWhole) return ' Quotes have no tax credit, because these are not declared to be the whole market.';
  if (law[planYear] === undefined)
    return ` Quotes have no tax credit, because this version does not know the law of ${planYear}.`;
  return after.credits === 0 ? ' Quotes have no tax credit, because no county has a benchmark.' : '';
}

function describeFigures({ before, after }: Comparison, hasLaw: boolean): string {
  const say = (label: string, name: keyof typeof after) => {
    const [was, now] = [before?.[name], after[name]];
    return `${label}: ${now}${was === undefined || was === now ? '' : ` (was ${was})`}`;
  };
  return [
    say('Insurers', 'insurers'),
    hasLaw ? say('Counties with a tax credit', 'credits') : [],
    say('Insurers with drug lists', 'drugLists'),
  ]
    .flat()
    .join('. ');
}

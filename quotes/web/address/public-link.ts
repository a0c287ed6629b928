/** Keeps out of a link the values from which a shopper's private answers would follow. */
import { withoutVariant } from '../../../src/plan/id.ts';
import { type Address, hasPlace, isSearch } from '../../../web/address/subject.ts';

/** Whether plans are shown for a shopper, rather than as they are stored. */
export const isQuoted = (query: Address): boolean => hasPlace(query) && !isSearch(query);

/** Variants 02 to 06 reveal an income band or tribal membership. */
const revealingVariant = /-0[2-6](?=:\d{4}$)/;

/** Returns the ID under which a shopper's plan may be in a link: that of the on-exchange variant. */
export const hideVariant = (objectId: string): string => objectId.replace(revealingVariant, '-01');

/** A current plan loses every variant on the exchange, so that the lack of one reveals nothing either. */
const exchangeVariant = /-0[1-6]:\d{4}$/;

/** In a quote, these values stay in the tab, because only a private answer makes the finder offer them. */
const privateValues: Readonly<Record<string, string>> = {
  // From age 30, that takes an exemption.
  metalLevel: 'Catastrophic',
  feature: 'coversDrugs',
  sort: 'yearlyCost',
};

/** Returns what a link may have in place of a value; undefined if nothing. */
function toPublicValue(query: Address, name: string, value: string): string | undefined {
  if (name === 'currentPlan') return exchangeVariant.test(value) ? withoutVariant(value) : value;
  if (!isQuoted(query)) return value;
  if (privateValues[name] === value) return undefined;
  return name === 'plan' || name === 'compare' ? hideVariant(value) : value;
}

/** A quote's link begins with these parameters. Any others follow in alphabetical order. */
const firstNames = [
  ...['county', 'zipCode', 'age', 'needsNoCoverage', 'self', 'spouse', 'dependent'],
  ...['view', 'lang', 'org', 'owner', 'plan', 'compare', 'currentPlan', 'kind', 'planYear', 'exchange'],
  ...['metalLevel', 'planType', 'issuer', 'feature', 'deductibleMax', 'sort', 'page', 'q', 'state'],
];

const toRank = (name: string): number =>
  firstNames.includes(name) ? firstNames.indexOf(name) : firstNames.length;

/** Takes the public parameters of a link, and returns them without revealing values. */
export function maskLink(query: Address): Iterable<[string, string]> {
  const entries = [...query].flatMap(([name, value]): [string, string][] => {
    const shown = toPublicValue(query, name, value);
    return shown === undefined ? [] : [[name, shown]];
  });
  // Otherwise, their order would show which of them have a private part.
  return isQuoted(query)
    ? entries.sort(([a], [b]) => toRank(a) - toRank(b) || a.localeCompare(b, 'en'))
    : entries;
}

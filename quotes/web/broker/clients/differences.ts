/** Names what an update changes for one client, with the old and the new value. */
import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import type { NewPolicy } from '../../../people-files/book/client.ts';
import { hasCare, readShopper, type ShopperPerson } from '../../address/shopper.ts';
import { languages } from '../../messages/languages.ts';
import { findContact, findFacts, listConflicts, listEdits } from './household.ts';
import type { SavedClient } from './list.ts';
import { differs, listResidents, show, topicNames } from './merge.ts';
import { listProblemKeys } from './problems.ts';

/** Both values are in words, and empty if there is none. */
export interface Fact {
  /** Such as `income`. */
  readonly name: string;
  /** In the list. */
  readonly before: string;
  /** With the file's change. */
  readonly after: string;
}

const toList = (parts: readonly unknown[]): string => parts.filter(Boolean).join(', ');

function describePolicy(policy: NewPolicy | undefined): string {
  if (policy === undefined) return '';
  return toList([
    policy.planId,
    policy.start && `from ${policy.start}`,
    policy.netPremium !== undefined && `${toMoney(policy.netPremium)} a month`,
    policy.isAutomatic && 'renewed automatically',
    policy.isUnpaid && 'unpaid',
    policy.isCanceled && 'canceled',
    policy.missingPeople && `without ${policy.missingPeople} of the household`,
  ]);
}

const nameLanguage = (tag: string): string =>
  Object.entries(languages).find(([each]) => each === tag)?.[1].name ?? tag;

function describeContact(client: SavedClient): Record<string, string> {
  const contact = findContact(client);
  return { name: client.ownName || client.name, ...contact, language: nameLanguage(contact.language) };
}

const marks: Readonly<Record<string, (person: ShopperPerson) => unknown>> = {
  'not covered': ({ needsNoCoverage }) => needsNoCoverage,
  'on another policy': ({ hasOtherPlan }) => hasOtherPlan,
  'tobacco use': ({ usesTobacco }) => usesTobacco,
  'no tax credit': ({ getsNoCredit }) => getsNoCredit,
  pregnant: ({ isPregnant }) => isPregnant,
  'tribal member': ({ isTribalMember }) => isTribalMember,
  'no public program': ({ hasNoProgram }) => hasNoProgram,
};

function describeCare({ age, care, drugs = [], pastUse }: ShopperPerson): string {
  const parts = toList([
    typeof care === 'string' ? care : toList(care.map(({ service, count }) => `${count} × ${service}`)),
    pastUse && `${pastUse} use`,
    ...drugs.map(({ rxcui, fills }) => `drug ${rxcui}${fills ? ` × ${fills}` : ''}`),
  ]);
  return `age ${age} (${parts})`;
}

/** Returns all but the topics of `merge.ts`. */
function describe(client: SavedClient, planYear: number): Record<string, string> {
  const { listed, doneFor } = client;
  const { people, jobOffer } = readShopper(findFacts(client, planYear).query);
  const sorted = people.toSorted((a, b) => b.age - a.age);
  const listAges = (has: (person: ShopperPerson) => unknown) =>
    toList(sorted.filter(has).map(({ age }) => `age ${age}`));
  const { allowance } = listed?.ichra ?? {};
  return {
    ...describeContact(client),
    [`policy for ${planYear}`]: describePolicy(listed?.newPolicy),
    'tax credit': toList([
      listed?.isOffExchange && 'off the exchange',
      listed?.ichra && `ICHRA${allowance === undefined ? '' : ` of ${toMoney(allowance)} a month`}`,
      listed?.losesCredit && `ends in ${planYear}`,
    ]),
    ...Object.fromEntries(Object.entries(marks).map(([mark, has]) => [mark, listAges(has)])),
    'job’s offer': toList(
      [jobOffer?.employeePremium, jobOffer?.familyPremium].map((each) => each !== undefined && toMoney(each)),
    ),
    'care and drugs': toList(
      sorted.filter((person) => hasCare(person) || person.drugs?.length || person.pastUse).map(describeCare),
    ),
    problems: listed?.problems.join(' ') ?? '',
    'check mark': doneFor === planYear ? 'done' : '',
  };
}

const toDigits = (phone: string): string => phone.replaceAll(/\D/g, '').replace(/^1(?=\d{10})/, '');

/** Another format of a phone number is no difference. */
const isDifferent = ({ name, before, after }: Fact): boolean =>
  name === 'phone' ? (toDigits(before) || before) !== (toDigits(after) || after) : before !== after;

export function listDifferences(old: SavedClient, client: SavedClient, planYear: number): Fact[] {
  const [was, is] = [findFacts(old, planYear), findFacts(client, planYear)];
  // A household without a stated size has that of its people.
  const isSameSize =
    (show('household size', was) || `${listResidents(was).length}`) ===
    (show('household size', is) || `${listResidents(is).length}`);
  const topics = topicNames
    .filter((topic) => differs(topic, was, is) && !(topic === 'household size' && isSameSize))
    .map((name) => ({ name, before: show(name, was), after: show(name, is) }));
  // A problem that has only moved to another row is not new.
  const hasSameProblems = `${listProblemKeys(old.listed)}` === `${listProblemKeys(client.listed)}`;
  const known = describe(old, planYear);
  const others = Object.entries(describe(client, planYear))
    .map(([name, after]) => ({ name, before: known[name] ?? '', after }))
    .filter((fact) => isDifferent(fact) && !(fact.name === 'problems' && hasSameProblems));
  const file =
    old.listed === undefined && client.listed
      ? [{ name: 'file', before: '', after: client.listed.file }]
      : [];
  return [...file, ...topics, ...others];
}

const readFileContact = ({ name, listed }: SavedClient): Record<string, string> => ({
  name,
  phone: listed?.phone ?? '',
  language: nameLanguage(listed?.language ?? ''),
});

/** Returns where the broker's name, phone, or language for a client stays, although the file has another. */
export function listContactEdits(client: SavedClient): Fact[] {
  const own = describeContact(client);
  return Object.entries(readFileContact(client))
    .map(([name, after]) => ({ name, before: own[name] ?? '', after }))
    .filter((fact) => fact.after !== '' && isDifferent(fact));
}

/** Returns where an update brings a new value for something that the broker has changed, which stays. */
export function listOverruled(old: SavedClient, client: SavedClient, planYear: number): Fact[] {
  const [contact, facts] = [readFileContact(old), findFacts({ listed: old.listed }, planYear)];
  const conflicts = listConflicts(client, planYear);
  return [
    ...listContactEdits(client).filter((fact) => isDifferent({ ...fact, before: contact[fact.name] ?? '' })),
    ...listEdits(client, planYear)
      .filter(({ topic, file }) => conflicts.includes(topic) && file !== (show(topic, facts) || 'none'))
      .map(({ topic, own, file }) => ({ name: topic, before: own, after: file })),
  ];
}

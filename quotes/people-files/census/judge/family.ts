/** Finds columns that could change who belongs together. */

import { readWhole, readYesNo } from '../../../../files/sheets/cells.ts';
import { groupBy } from '../../../../src/lib/group-by.ts';
import { splitName } from '../../people/names.ts';
import { findHiosId, readRelationship } from '../values.ts';
import { isOneOf, toTopic } from '../vocabulary/phrases.ts';
import * as topics from '../vocabulary/topics.ts';
import {
  askIf,
  type Evidence,
  type Finding,
  isOnlyAbout,
  type Judge,
  most,
  namesDependent,
  splitPerson,
  varies,
} from './evidence.ts';

/** A code that more people share is that of a department or the like, not of a family. */
const maxFamily = 12;

/** Owners and partners are also job titles, and `W` also waives. */
const isWeakRelationship = isOneOf('owner, partner, w, {n}');
const namesRelationships = isOneOf('[member/person/record] type/role/status');
/** `Tier: Employee, Spouse` may say who enrolls. */
const notRelationships = [topics.choices, topics.plans, toTopic('family, contact')];

const relationships = toTopic('relation*');

/** `Type: EE, SP, CH` are relationships. If nobody is the employee, as in `Who: Spouse`, they may be a contact's. */
export const judgeRelationships: Judge = (column) => {
  const { header, values, cells, isDescriptive, areDependents, dependentCount } = column;
  const holds = 'relationships';
  const isKnown = (text: string) => text.toLowerCase() === 's' || readRelationship(text) !== undefined;
  const isDependent = (text: string) => readRelationship(text) !== 'self';
  const words = values.filter((text) => isKnown(text) && !isWeakRelationship(text));
  const dependents = words.filter(isDependent);
  const hasSelf = dependents.length < words.length;
  const hasWord = dependents.some(({ length }) => length > 1);
  // A single letter is only a relationship if the employee's is there, too.
  if ((hasWord || (hasSelf && dependents.length > 0)) && most(values, isKnown)) {
    if (areDependents !== undefined)
      return cells.every((text, at) => text === '' || isDependent(text) === areDependents[at])
        ? 'harmless'
        : { holds, action: askIf(hasSelf) };
    const headerAgrees = namesRelationships(header);
    if (!(hasSelf || headerAgrees) || notRelationships.some((topic) => topic.isIn(header)))
      return { holds, action: 'ask' };
    const isComplete = hasSelf ? !cells.includes('') && (hasWord || headerAgrees) : header.endsWith('type');
    return {
      holds,
      action: isComplete && values.every(isKnown) ? 'use' : 'ask',
      column: hasWord || headerAgrees ? 'relationship' : undefined,
    };
  }
  if (isDescriptive || areDependents !== undefined) return undefined;
  // X12 calls the subscriber 18.
  if (values.length > 1 && values.includes('18') && values.every(isKnown))
    return {
      holds,
      action: 'ask',
      column: isOnlyAbout(header, topics.relations) ? 'relationship' : undefined,
    };
  if (relationships.isIn(header) && varies(column)) return { holds, action: 'ask' };
  const mentionsRelatives = values.some((text) => text.length < 20 && topics.relatives.isIn(text));
  return dependentCount === 0 && mentionsRelatives ? { holds, action: 'remark' } : undefined;
};

const addDependents = 'If they enroll, add their dates of birth to the file.';
const taxes = toTopic('tax');
const households = toTopic('household, family');
const numbers = toTopic('{n}');
const isNumberList = (text: string): boolean => /^\d\d?(?:\.0+|(?:[ ,;/&]+\d\d?)*)$/.test(text);
const isOnlyAboutDependents = (header: string): boolean =>
  [topics.spouses, topics.children].some((topic) => isOnlyAbout(header, topic, topics.ages, numbers));

/** Finds people who are not listed: `Children: 3`, `Lives: 2`, or `Wife's age: 38`. An ICHRA does not need them. */
export const judgePeople: Judge = (column) => {
  const { header, values, cells, purpose, has, areDependents, dependentCount } = column;
  if (purpose === 'ichra') return undefined;
  if (!values.every(isNumberList)) return findNamedDependents(column);
  const { prefix, rest } = splitPerson(header);
  // `Child: 3` may be an age.
  const areCounts =
    values.every((text) => (readWhole(text) ?? 100) <= maxFamily) &&
    !['child', 'dependent', 'son', 'daughter'].includes(header);
  if (areCounts && isOnlyAbout(header, topics.children)) {
    const total = cells.reduce(
      (sum, text, at) => sum + (areDependents?.[at] ? 0 : (readWhole(text) ?? 0)),
      0,
    );
    return total <= dependentCount
      ? 'harmless'
      : { holds: 'counts of dependents', action: 'ask', advice: addDependents };
  }
  const isHeadcount =
    purpose === 'book' && isOnlyAbout(header, topics.headcounts, topics.choices, taxes, numbers);
  if (isHeadcount && areCounts) {
    // Read as the household size, it would hide people who are covered but not listed.
    const isSize = taxes.isIn(header) || (has('coveredCount') && households.isIn(header));
    return { holds: 'counts of people', action: 'ask', column: isSize ? 'householdSize' : 'coveredCount' };
  }
  if (!(isHeadcount || topics.ages.isIn(header) || namesDependent(header))) return undefined;
  const isClear =
    isHeadcount ||
    !(has('birth') || has('age')) ||
    isOnlyAbout(header, topics.ages, topics.headcounts, numbers) ||
    isOnlyAboutDependents(header);
  return {
    holds: 'ages',
    action: askIf(isClear),
    column: isOnlyAbout(rest, topics.ages) ? `${prefix}age` : undefined,
  };
};

/** `Spouse: Bea Ash` and `Children: Yes` add people without an age, and `Spouse plan` adds a policy. */
function findNamedDependents({ header, values, dependentCount }: Evidence): Finding | undefined {
  if (namesDependent(header) && values.some(findHiosId))
    return {
      holds: 'plan IDs',
      action: 'ask',
      advice: 'Give a person with another plan a row of their own.',
    };
  const namesAnyone = values.some((text) => /\p{L}/u.test(text) && readYesNo(text) !== false);
  if (!namesAnyone || !isOnlyAboutDependents(header)) return undefined;
  return {
    holds: 'dependents',
    action: askIf(dependentCount === 0 || topics.ages.isIn(header)),
    advice: addDependents,
  };
}

const areFamilySized = (keys: readonly string[]): boolean => {
  const sizes = [...groupBy(keys, (key) => key).values()].map(({ length }) => length);
  return sizes.some((size) => size > 1) && sizes.every((size) => size <= maxFamily);
};

/** Whether IDs such as `101-01` and `101-02` may be those of one family. */
export const haveSuffixes = (values: readonly string[]): boolean =>
  areFamilySized(values.map((text) => /^(\w*\d\w*)[-. ](?:0?\d|[a-z])$/i.exec(text)?.[1] ?? text));

/** `Policy: 7001, 7001, 7002` and `Belongs to: Al Ash` link a family. `SOC code`, which also repeats, does not. */
export const judgeLinks: Judge = (column) => {
  const { header, cells, values, purpose, areDependents, isDescriptive, keys, names } = column;
  const holds = 'what links a family';
  const areCodes = most(values, (text) => /^[\w*#-]*\d[\w-]*$/.test(text));
  const areIds = areCodes && topics.identifiers.isIn(header) && !header.includes('number of');
  if (isDescriptive && !(areIds && areDependents)) return undefined;
  const headerAgrees =
    areCodes && (isOnlyAbout(header, topics.links, topics.identifiers) || header === 'ssn');
  if (areDependents !== undefined) {
    // Two clients on one application share a tax credit.
    const clients = new Map(
      cells.flatMap((text, at) =>
        text === '' || areDependents[at] ? [] : [[keys[at] || names[at], text] as const],
      ),
    );
    const joinsClients = purpose === 'book' && headerAgrees && areFamilySized([...clients.values()]);
    if (!joinsClients && !linksOtherwise(column, areDependents)) return undefined;
    // A dependent may share a doctor with another employee by chance.
    const isClear = areIds || topics.links.isIn(header) || topics.fillers.removeFrom(header) === '';
    return { holds, action: askIf(isClear), column: 'familyId' };
  }

  const people = new Set([...keys, ...names]);
  const pointsToOthers = cells.some(
    (text, at) => text !== '' && people.has(text) && text !== keys[at] && text !== names[at],
  );
  const repeats = areFamilySized(cells.filter(Boolean));
  const linksRows = (headerAgrees || areIds) && (repeats || haveSuffixes(values));
  if (!linksRows && !(pointsToOthers && (!areCodes || cells.includes('')))) return undefined;
  const action = askIf(headerAgrees || (pointsToOthers && topics.links.isIn(header)));
  // A census also needs to know who is the employee.
  if (purpose !== 'book')
    return { holds, action, advice: 'If the file has dependents, add a column "Relationship".' };
  return { holds, action, column: repeats && headerAgrees ? 'familyId' : undefined };
};

/** Whether the column ties dependents to other employees than the IDs or the order of the rows do. */
function linksOtherwise({ cells, keys, names }: Evidence, areDependents: readonly boolean[]): boolean {
  const toMark = (text = '') => splitName(text).words.join(' ');
  const heads = [...cells.keys()].filter((at) => !areDependents[at]);
  const marks = heads.flatMap((at) => {
    const own = [cells[at], keys[at], names[at], ...splitName(names[at] ?? '').words].map(toMark);
    return [...new Set(own)].map((mark) => ({ mark, at }));
  });
  const byMark = groupBy(marks, ({ mark }) => mark);
  const byKey = new Map(heads.map((at) => [keys[at] || undefined, at]));
  let above = -1;
  for (const [at, text] of cells.entries()) {
    if (!areDependents[at]) above = at;
    if (!areDependents[at] || text === '') continue;
    const assumed = (keys[at] ? byKey.get(keys[at]) : undefined) ?? above;
    const found = byMark.get(toMark(text)) ?? [];
    if (found.length === 1 && found[0]?.at !== assumed) return true;
  }
  return false;
}

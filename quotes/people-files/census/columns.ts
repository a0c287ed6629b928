/** Finds the meaning of a header. */
import { squash } from '../../../files/sheets/header.ts';
import {
  type Column,
  type Meaning,
  meanings,
  otherOwners,
  owners,
  type Purpose,
  people,
  personalIds,
  relativeColumns,
} from './vocabulary/headers.ts';
import { isOneOf, toReader, toWords } from './vocabulary/phrases.ts';

export type { Column, Purpose };

const columns = Object.keys(meanings) as Column[];
const all: Readonly<Record<string, Meaning | undefined>> = meanings;

const findName = toReader(
  columns.map((name) => [name, `${toWords(meanings[name].label)}, ${meanings[name].headers}`] as const),
);
const [isPerson, isPersonalId, isOtherOwner] = [isOneOf(people), isOneOf(personalIds), isOneOf(otherOwners)];

/** A dependent in the employee's own row, such as `Spouse DOB`, `Child 2 Age`, `Child DOB 2` or `Applicant 2 DOB`. */
const relative =
  /^(spouse|child(?:ren)?|dependents?|dep|other(?=\d)|(?:applicant|member)(?=[2-9]))(?:number)?(\d*)([a-z]+)(\d*)$/;

/** Splits `Pay (weekly)` into `Pay` and `weekly`. */
export function splitRemark(header: string): { readonly rest: string; readonly remark: string } {
  const remarks = /\(([^()]*)\)/g;
  const [[, remark = ''] = []] = header.matchAll(remarks);
  return { rest: header.replaceAll(remarks, ''), remark };
}

/** Returns a `Column`, or for a dependent in the employee's row a name such as `child2.birth`. */
export function toColumn(header: string): string | undefined {
  const { rest, remark } = splitRemark(header.replaceAll(/['\u2019]s\b/g, '').replace('#', 'number'));
  const plain = squash(isOtherOwner(remark) ? remark + rest : rest);
  if (isPerson(plain)) return 'name';
  if (isPersonalId(plain)) return undefined;
  if (findName(plain) === 'familyId') return 'familyId';
  const [bare = '', ...longer] = removeOwners(plain);
  return [remark + bare, bare, ...longer].map(findName).find(Boolean) ?? findRelative(plain);
}

/** Removes prefixes such as `employee` and `home`, and returns each step, shortest first: `address` is a prefix, too. */
function removeOwners(plain: string): string[] {
  const owner = owners.find((word) => plain.startsWith(word));
  return owner === undefined ? [plain] : [...removeOwners(plain.slice(owner.length)), plain];
}

function findRelative(plain: string): string | undefined {
  const [, who = '', before, ending = '', after] = relative.exec(plain) ?? [];
  const name = findName(ending);
  if (name === undefined || !relativeColumns.includes(name)) return undefined;
  const person = `${['spouse', 'child'].find((word) => who.startsWith(word)) ?? 'dependent'}${before}${after}`;
  if (person !== 'dependent') return `${person}.${name}`;
  if (name === 'coverage') return undefined;
  return name === 'relationship' ? name : `${person}.${name}`;
}

/** Reads what a user says that a column means: any known header, or a short name such as `birth` or `zip`. */
export function readMeaning(text: string): string | undefined {
  const short = columns.find((name) => name.toLowerCase() === squash(text));
  // As a header, `Start date` is that of a policy.
  return short === 'startDate' ? short : (toColumn(text) ?? short);
}

/** Returns `birth` for `child2.birth`, and `status` for `status#2`, which is the second column with a status. */
export const toBase = (name: string): string => name.slice(name.indexOf('.') + 1).split('#')[0] ?? '';

/** Returns `child2` for `child2.birth`, and nothing for a column of the row's own person. */
export const toPerson = (name: string): string => name.slice(0, Math.max(0, name.indexOf('.')));

export const toLabel = (name: string): string =>
  `${toPerson(name).replace(/\d+/, ' $&')} ${all[toBase(name)]?.label}`.trim();

export function isNeeded(name: string, purpose: Purpose): boolean {
  if (purpose === 'ichra' && !['', 'dependent'].includes(toPerson(name))) return false;
  return all[toBase(name)]?.for?.includes(purpose) ?? true;
}

/** Returns which of several columns with one name are read; undefined if the user must choose. */
export function findReads(name: string): Meaning['reads'] {
  const reads = all[toBase(name)]?.reads;
  return reads === 'each' && toPerson(name) !== '' ? undefined : reads;
}

/** Returns the labels to choose from. Other dependents are named in the same way. */
export function listMeanings(purpose: Purpose): string[] {
  const relatives = ['spouse', 'child1', 'child2', 'child3', 'child4', 'dependent'].flatMap((person) =>
    ['birth', 'age', ...(person === 'dependent' ? ['name'] : ['coverage'])].map(
      (each) => `${person}.${each}`,
    ),
  );
  return [...columns, ...relatives].filter((name) => isNeeded(name, purpose)).map(toLabel);
}

/** Finds columns that could change who is covered. */
import { readDay, readYesNo } from '../../../../files/sheets/cells.ts';
import type { Column } from '../columns.ts';
import { readStatus, saysGone } from '../values.ts';
import { isOneOf, type Topic, toTopic } from '../vocabulary/phrases.ts';
import * as topics from '../vocabulary/topics.ts';
import {
  askIf,
  hasBlanks,
  isOnlyAbout,
  type Judge,
  most,
  namesDependent,
  readAsColumn,
  splitPerson,
  varies,
} from './evidence.ts';

/** Each meaning with the topic that suggests it, and the other topics that its header may mention. */
const answers: readonly (readonly [Column, Topic, ...Topic[]])[] = [
  ['waived', topics.waivers, topics.choices, topics.plans],
  ['tobacco', topics.tobacco],
  ['inactive', topics.endings],
  ['active', topics.eligibility, topics.plans],
  ['coverage', topics.choices, topics.plans],
  ['coverage', topics.plans],
  ['coverage', toTopic('insured, apply, signing up')],
  ['waived', toTopic('exclud*')],
];

/** `Medical: Y, N` says who enrolls. `Called: Y, N` probably does not. */
export const judgeAnswers: Judge = (column) => {
  const { header, purpose, isDescriptive } = column;
  const [about] = answers.find(([, topic]) => topic.isIn(header)) ?? [];
  const values = readAsColumn(column, 'active');
  const isAnswer = (text: string) => readYesNo(text) !== undefined;
  // `Floor: 1` is a number, and `Shift: D, N` is the night.
  const hasNumbers = values.some((text) => Number(text) >= 0);
  const areAnswers = hasNumbers || isDescriptive ? values.every(isAnswer) : most(values, isAnswer);
  if ((hasNumbers && isDescriptive) || !(areAnswers || about === 'tobacco')) return undefined;
  if (purpose === 'ichra' && about !== undefined && about !== 'active' && about !== 'inactive')
    return 'harmless';
  // A column of unknown meaning, with one answer for everyone, is assumed to exclude nobody.
  if (about === undefined && !varies(column)) return 'harmless';
  const { prefix, rest } = splitPerson(header);
  const [name] = answers.find(([, ...words]) => isOnlyAbout(rest, ...words)) ?? [];
  const fits = name !== undefined && (prefix === '' || name === 'coverage' || name === 'tobacco');
  const isClear =
    (about !== undefined || (purpose !== 'ichra' && topics.exclusions.isIn(header))) &&
    !topics.otherCoverage.isIn(header);
  return {
    holds: about === 'tobacco' ? 'tobacco use' : 'yes or no',
    action: askIf(isClear),
    column: fits ? prefix + name : undefined,
  };
};

const isPresent = isOneOf('active/activo/activa, employed, current, ft, full time, regular, employee');
/** Some payroll systems move people who have left to a department of that name. */
const isGone = isOneOf('terminated*, termed*, inactive/inactivo/inactiva, lapsed');
const kinds = toTopic('type, class*');
const terminations = toTopic('terminated, termed, resigned, laid off, deceased, last day');

/** `Stat: A, T` and `Notes: Last day is 11/30` leave someone out. `Notes: Left a message` probably does not. */
export const judgeStatuses: Judge = (column) => {
  const { header, values, purpose, isDescriptive } = column;
  const read = readAsColumn(column, 'status');
  const hasPresent = values.some(isPresent);
  const isAboutJob = hasPresent || (purpose !== 'book' && kinds.isIn(header));
  const isUnmistakable = values.some(isGone) || (isAboutJob && values.some(saysGone));
  const isPlain = isOnlyAbout(header, topics.statuses) || isOnlyAbout(header, topics.fillers);
  const finding = { holds: 'statuses', column: isPlain ? 'status' : undefined };
  if (isUnmistakable || (!isDescriptive && values.some(terminations.isIn)))
    return { ...finding, action: 'ask' };
  // Beside `Active`, a blank may mean the opposite.
  const isEveryoneIn =
    read.every((text) => readStatus(text) === 'active') && !(values.includes('Active') && hasBlanks(column));
  if (isDescriptive || isEveryoneIn) return undefined;
  const headerAgrees =
    isOnlyAbout(header, topics.eligibility, topics.statuses, topics.plans) ||
    isOnlyAbout(header, topics.statuses, ...(purpose === 'ichra' ? [] : [topics.plans]));
  if (headerAgrees && varies(column)) return { ...finding, action: 'ask' };
  // An ID or an amount may be 1099.
  const mayBeGone = read.some((text) => /\p{L}/u.test(text) && saysGone(text));
  return mayBeGone || hasPresent ? { ...finding, action: askIf(isPlain && mayBeGone) } : undefined;
};

/** `readDay` does not know `3-15-85`, `19850315` or `Mar 2026`. */
const otherDates =
  /^\d\d?[-/.]\d\d?[-/.]\d\d$|^(?:19|20)\d\d[01]\d[0-3]\d$|^(?:\d\d?\/|(?:jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)[a-z]*[ -])(?:19|20)\d\d$/i;
const departures = toTopic(
  'term, termed, terminat*, separat*, resign*, retire*, cancel*, left, exit, last day',
);

/** `Last day worked: 11/30/2026` ends coverage, and `Wife: 3/4/1990` adds a person. */
export const judgeDates: Judge = ({ header, values, cells, cutoff, has }) => {
  const isEnding = topics.endings.isIn(header) || topics.waivers.isIn(header);
  // Spreadsheets count days, so 46000 is a day in 2025.
  const isSerial = (text: string) => (isEnding || topics.births.isIn(header)) && /^\d{5}$/.test(text);
  if (!most(values, (text) => readDay(text) !== undefined || otherDates.test(text) || isSerial(text)))
    return undefined;
  const holds = 'dates';
  const { prefix, rest } = splitPerson(header);
  if (values.every((text) => /\d{4}/.test(text) && (readDay(text) ?? '') >= cutoff)) return 'harmless';
  if (topics.returns.isIn(header) && has('endDate'))
    return { holds, action: 'ask', column: isOnlyAbout(header, topics.returns) ? 'startDate' : undefined };
  if (isOnlyAbout(header, topics.endings, topics.choices, topics.plans))
    return { holds, action: 'ask', column: 'endDate' };
  if (isEnding) return { holds: 'end dates', action: askIf(departures.isIn(header) && !has('endDate')) };
  if (isOnlyAbout(rest, topics.births) || (prefix !== '' && rest === ''))
    return { holds, action: 'ask', column: `${prefix}birth` };
  const areBirths = topics.births.isIn(header) || isOnlyAbout(header, topics.children);
  if (areBirths || namesDependent(header)) return { holds: 'dates of birth', action: askIf(areBirths) };
  // A date that only a few people have may be when they left.
  return most(cells, Boolean) ? 'harmless' : { holds: 'end dates', action: 'remark' };
};

/**
 * Judges a column whose header is not known. It stops a quote only if it clearly changes who is covered, who belongs
 * together, or the pay: its header and its values agree, or the values are unmistakable, such as `Terminated`. Weaker
 * evidence gets a remark.
 */
import { saysNothing } from '../../../../files/sheets/cells.ts';
import { findChoices } from '../choices.ts';
import { arePersonal, findHiosId, isTier, namesOtherBenefit, readRelationship } from '../values.ts';
import { isOneOf, toHeaderWords } from '../vocabulary/phrases.ts';
import * as topics from '../vocabulary/topics.ts';
import { judgeAnswers, judgeDates, judgeStatuses } from './coverage.ts';
import { judgeElections } from './elections.ts';
import {
  type Evidence,
  type Finding,
  type Judge,
  most,
  namesDependent,
  readAsColumn,
  type TableFacts,
} from './evidence.ts';
import { judgeLinks, judgePeople, judgeRelationships } from './family.ts';
import { judgeAmounts, judgeUnits } from './pay.ts';

/** The first that has a finding decides. */
const judges: readonly Judge[] = [
  judgeRelationships,
  judgeElections,
  judgePeople,
  judgeAnswers,
  judgeUnits,
  judgeStatuses,
  judgeDates,
  judgeAmounts,
  judgeLinks,
];

const isOut = isOneOf('terminated, termed, lapsed, waived');
const isRole = isOneOf('employee, ee, subscriber, spouse, sp, child, ch');

/** `Veteran: No` and `Dental: Waived` change no price. `Broker notes: Terminated` and `Dental only: Yes` may. */
function isUnrelated({ header, values, purpose, has }: Evidence): boolean {
  if (
    arePersonal(values) ||
    (most(values, (text) => findHiosId(text) !== undefined) && !namesDependent(header))
  )
    return true;
  if (topics.births.isIn(header) && namesDependent(header)) return false;
  if (header.includes('reason') && topics.endings.isIn(header)) return has('endDate') || has('status');
  const isMedical = topics.medical.isIn(topics.savings.removeFrom(header));
  if (namesOtherBenefit(header) || (topics.savings.isIn(header) && !isMedical))
    return !topics.exclusions.isIn(header);
  const roles = new Set(values.filter(isRole).map(readRelationship));
  const isUnmistakable =
    values.some(isOut) || values.filter(isTier).length > 2 || (roles.has('self') && roles.size > 1);
  const isOtherTopic = topics.unrelated.isIn(header) || (purpose === 'book' && topics.extraPay.isIn(header));
  return isOtherTopic && !isMedical && !topics.allowances.isIn(header) && !isUnmistakable;
}

/** @param isRecognized whether the header has a meaning that this kind of quote does not need */
export function judgeColumn(
  title: string,
  texts: readonly string[],
  isRecognized: boolean,
  facts: TableFacts,
): Finding | undefined {
  const header = toHeaderWords(title.replace(/['\u2019]s\b/, ''));
  const cells = texts.map((text) => (saysNothing(text) ? '' : text));
  const values = [...new Set(cells)].filter((text) => text !== '');
  const isDescriptive = isRecognized || (topics.descriptive.isIn(header) && !topics.decisive.isIn(header));
  const column = { ...facts, header, isDescriptive, cells, values };
  if (values.length === 0 || isUnrelated(column)) return undefined;
  let remark: Finding | undefined;
  for (const judge of judges) {
    const finding = judge(column);
    if (finding === 'harmless') break;
    // A later judge may have clear evidence.
    if (finding?.action === 'remark') remark ??= finding;
    else if (finding !== undefined) return checkMeaning(finding, column);
  }
  return remark;
}

/** Removes a suggested meaning that cannot read all of the values. */
function checkMeaning(finding: Finding, column: Evidence): Finding {
  const { readAs = Boolean } = findChoices(finding.column) ?? {};
  const isReadable = finding.action === 'use' || readAsColumn(column, finding.column ?? '').every(readAs);
  return isReadable ? finding : { ...finding, column: undefined };
}

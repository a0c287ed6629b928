/** Finds columns that say what people have chosen: benefits, a tier, or to waive. */
import { isTier, namesOtherBenefit, readBenefits, readCoverage } from '../values.ts';
import { isOneOf, toTopic } from '../vocabulary/phrases.ts';
import * as topics from '../vocabulary/topics.ts';
import {
  askIf,
  type Evidence,
  type Finding,
  hasBlanks,
  isOnlyAbout,
  type Judge,
  most,
  readAsColumn,
  varies,
} from './evidence.ts';

const variants = toTopic('csr, variant');

/** An ICHRA is tested whatever people choose. */
export const judgeElections: Judge = (column) => {
  if (column.purpose === 'ichra') return undefined;
  if (column.purpose === 'book' && variants.isIn(column.header))
    return { holds: 'plan variants', action: 'remark', advice: 'If so, add them to the plan IDs.' };
  return findBenefits(column) ?? findTiers(column) ?? findWaivers(column);
};

const isAboutCoverage = (header: string): boolean =>
  isOnlyAbout(header, topics.choices, topics.plans) || isOnlyAbout(header, topics.plans, topics.choices);

const products = toTopic(
  'product*, line*, plan*, benefit*, medical, health, insurance, selection*, package*',
);
const insurers = toTopic('carrier, insurer, issuer');
const medicalWords = toTopic(
  'm, med, medical, health, aca, ifp, marketplace, individual, hmo, ppo, epo, bronze, silver, gold',
);

/** `Benefits: Medical, Dental only` says who has medical coverage. `Interests: Dental` does not. */
function findBenefits({ header, values, purpose, isDescriptive }: Evidence): Finding | undefined {
  const isOther = (text: string) => namesOtherBenefit(text) && !topics.medicalPolicies.isIn(text);
  if (isDescriptive && !insurers.isIn(header)) return undefined;
  // If nobody has medical coverage, the column probably lists what they have besides.
  const hasMedical = values.some((text) => !isOther(text) && medicalWords.isIn(text));
  const areBenefits = values.every((text) => readBenefits(text) !== undefined);
  const headerAgrees =
    isOnlyAbout(header, products, topics.choices) ||
    isOnlyAbout(header, topics.choices) ||
    isOnlyAbout(header, topics.fillers);
  if (hasMedical && headerAgrees && (areBenefits || (purpose === 'book' && values.some(isOther))))
    return { holds: 'benefits', action: 'use', column: purpose === 'book' ? 'product' : 'coverage' };
  if (!values.some(isOther)) return undefined;
  const isRelated = [products, insurers, topics.choices].some((topic) => topic.isIn(header));
  const isClear = (hasMedical && isRelated) || values.filter(isOther).some(topics.exclusions.isIn);
  return { holds: 'kinds of benefits', action: askIf(isClear && purpose !== 'book') };
}

/** These are also a marital status, a type of worker, or a grade. */
const isWeakTier = isOneOf('e, f, s, single, employee, individual');
const namesTiers = isOneOf('[family/benefit/benefits/medical] status, medical, health');

/** `Option: EE, ES, FAM` are tiers. So may be `Plan: Single`, if dependents are listed. */
function findTiers(column: Evidence): Finding | undefined {
  const { header, values, dependentCount, hasTiers, isDescriptive } = column;
  const holds = 'coverage tiers';
  const read = readAsColumn(column, 'coverage');
  const isKnown = (text: string) => readCoverage(text) !== undefined;
  const isClear = values.some((text) => isTier(text) && !isWeakTier(text)) && most(read, isKnown);
  if (!isClear && !(dependentCount > 0 && !isDescriptive && read.every(isTier))) return undefined;
  // A second column of tiers is more likely for another benefit or year.
  if (hasTiers) return { holds, action: askIf(topics.choices.isIn(header)) };
  if (isClear && namesTiers(header) && read.every(isKnown))
    return { holds, action: 'use', column: 'coverage' };
  const headerAgrees =
    isAboutCoverage(header) || namesTiers(header) || (isClear && topics.fillers.removeFrom(header) === '');
  return { holds, action: askIf(isClear || headerAgrees), column: headerAgrees ? 'coverage' : undefined };
}

const waivers = toTopic('waiv*, decline/declined');
const currentPlans = toTopic('medical, health, plan, benefit*');

/** A template may put instructions around `Medical Coverage`. With `date` or the like, the header is about something else. */
const namesMedicalChoice = (header: string): boolean =>
  topics.medical.isIn(header) && topics.choices.isIn(header) && !otherDetails.isIn(header);
const otherDetails = toTopic(
  'date, start, end, effective, id, number, carrier, insurer, prior, previous, other',
);

/** Finds `Waived` in any column, a blank `Plan`, and choices in words or codes that are not known. */
function findWaivers(column: Evidence): Finding | undefined {
  const { header, values, purpose, isDescriptive } = column;
  const hasWaiver = purpose !== 'book' && values.some(waivers.isIn);
  const hasGaps = purpose !== 'book' && currentPlans.isIn(header) && hasBlanks(column);
  const hasChoices =
    !isDescriptive && (values.some(topics.refusals.isIn) || (topics.choices.isIn(header) && varies(column)));
  if (!(hasWaiver || hasGaps || hasChoices)) return undefined;
  const headerAgrees = isAboutCoverage(header) && !header.includes('date');
  return {
    holds: 'choices of coverage',
    action: askIf(hasWaiver || headerAgrees || (hasChoices && namesMedicalChoice(header))),
    column: headerAgrees ? 'coverage' : undefined,
  };
}

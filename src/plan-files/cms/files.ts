import { equal, type JsonObject } from '../../json/value.ts';
import { type BenefitDraft, makePlan } from '../../plan/make.ts';
import type { Row, UnreadableCell } from '../sheets/row.ts';
import { type StatedPlan, stateWholePlan } from '../stated-plan.ts';
import { readBenefit, readPlan, toPremiumKeys } from './plan.ts';
import { CmsPremiums, type PremiumFiles, type PremiumKeys } from './premiums.ts';
import { type CmsFile, readCmsRows } from './rows.ts';

type Report = (cell: UnreadableCell) => void;
/** A row of each plan, by the plan's id and year. */
type Places = Map<string, number>;

/** Without one of these columns, plans would be wrong. */
const planColumns = [
  'BusinessYear',
  'PlanType',
  'PlanEffectiveDate',
  'TEHBDedInnTier1Individual or MEHBDedInnTier1Individual',
];
const benefitColumns = ['IsCovered'];
const priceColumns = 'CopayInnTier1 or CoinsInnTier1';

/** Files of CMS. Without one of them, plans have no benefits or premiums, and stored ones keep theirs. */
interface CmsFiles {
  readonly plans: CmsFile;
  readonly benefits: CmsFile | undefined;
  readonly premiums: PremiumFiles | undefined;
}

/**
 * Converts the Plan Attributes file of CMS with those that belong to it. The rows of a plan need not follow each
 * other: that of benefits is read twice, first to find the last row of each plan. Keeps the plans in memory, and the
 * benefits of those that have further rows.
 *
 * @param report gets what is wrong with several plans; each plan has its own cells that cannot be used
 * @throws {ExplainedError} if a file lacks a column without which plans would be wrong
 */
export async function* readCmsFiles(
  files: CmsFiles,
  org: string,
  report: Report,
): AsyncGenerator<StatedPlan> {
  const { lastRows, hasYears } = await findLastRows(files.benefits, report);
  const premiums = files.premiums && (await CmsPremiums.read(files.premiums, report));
  const toKey = (row: Row) => (hasYears ? toPlanYear(row) : `${row.text('PlanId')} `);

  const drafts = new Map<string, CmsPlan>();
  const [repeated, bare]: [Places, Places] = [new Map(), new Map()];
  for await (const { row, number, cells } of readCmsRows(files.plans, 'PlanId', planColumns)) {
    const key = toKey(row);
    if (drafts.has(key)) repeated.set(key, number);
    else {
      const [id, planYear] = [row.text('PlanId'), row.text('BusinessYear')];
      const draft = readPlan(row);
      drafts.set(key, { id, planYear, draft, keys: toPremiumKeys(row), benefits: [], cells });
    }
    if (!lastRows.has(key)) bare.set(key, number);
  }
  const lost = new Map([...lastRows].filter(([key]) => !drafts.has(key)));
  const plansName = files.plans.file;
  reportPlans(report, plansName, repeated, 'has several rows, of which the first is used');

  const finish = (key: string, { id, planYear, draft, keys, benefits, cells }: CmsPlan): StatedPlan => {
    // Its benefits must not stay in memory.
    drafts.delete(key);
    const found = premiums?.find(keys) ?? [];
    const costs = { ...draft?.costs, ...(found.length > 0 && { premiums: found }) };
    const plan = draft && makePlan(org, { ...draft, costs, benefits });
    const hasBenefits = files.benefits !== undefined;
    const own = cells.map((cell) => ({ ...cell, plan: id }));
    return stateWholePlan({ org, id, planYear, plan, hasBenefits, cells: own });
  };
  for (const [key, plan] of drafts) if (bare.has(key)) yield finish(key, plan);
  if (files.benefits === undefined) return;
  const benefitsName = files.benefits.file;
  reportPlans(report, plansName, bare, `has no benefits in ${benefitsName}`);
  reportPlans(report, benefitsName, lost, `is not in ${plansName}, so its benefits are left out`);
  for await (const { row, number, cells } of readCmsRows(files.benefits, 'PlanId', benefitColumns)) {
    const key = toKey(row);
    const plan = drafts.get(key);
    if (plan === undefined) continue;
    if (plan.draft !== undefined) {
      for (const benefit of readBenefit(row)) {
        const other = plan.benefits.find(({ name }) => name === benefit.name);
        if (other === undefined) plan.benefits.push(benefit);
        else if (!equal(other as JsonObject, benefit as JsonObject))
          row.unreadable('BenefitName', 'contradicts an earlier row');
      }
      plan.cells.push(...cells);
    }
    if (lastRows.get(key) === number) yield finish(key, plan);
  }
}

/** A plan whose benefits are being read. */
interface CmsPlan {
  readonly id: string;
  readonly planYear: string;
  readonly draft: ReturnType<typeof readPlan>;
  readonly keys: PremiumKeys;
  readonly benefits: BenefitDraft[];
  readonly cells: UnreadableCell[];
}

/** One file may have a plan in several years. */
const toPlanYear = (row: Row): string => `${row.text('PlanId')} ${row.text('BusinessYear')}`;

async function findLastRows(benefits: CmsFile | undefined, report: Report) {
  const lastRows: Places = new Map();
  let hasYears = benefits === undefined;
  if (benefits === undefined) return { lastRows, hasYears };
  for await (const { row, number, columns } of readCmsRows(benefits, 'PlanId', benefitColumns)) {
    if (lastRows.size === 0) {
      hasYears = columns.findMissing(['BusinessYear']) === undefined;
      if (columns.findMissing([priceColumns]) !== undefined) {
        const problem = 'is missing, so benefits have no prices';
        report({ file: benefits.file, row: 1, column: priceColumns, value: '', problem });
      }
    }
    lastRows.set(toPlanYear(row), number);
  }
  return { lastRows, hasYears };
}

/** Reports once what is wrong with several plans. */
function reportPlans(report: Report, file: string, plans: Places, problem: string): void {
  for (const [key, row] of [...plans].slice(0, 1)) {
    const [value = ''] = key.split(' ');
    report({ file, row, column: 'PlanId', value, problem: `${problem} (plans: ${plans.size})` });
  }
}

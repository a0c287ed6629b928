import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import type { Item } from '../../../files/plans/layout.ts';
import type { Renewal } from '../../../files/plans/market-facts.ts';
import { readWhole } from '../../../files/sheets/cells.ts';
import { nameTable } from '../../../files/sheets/row.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { toCurrentCodes } from '../../../src/plan/places/current-codes.ts';
import { stateOfPlan } from '../../../src/plan/states.ts';
import { type States, visitRows } from './rows.ts';
import { readFullZipCode, requireCounty } from './values.ts';

const noPlan = '00000XX0000000';

const readPlanId = (text: string): string | undefined =>
  text === noPlan || (/^\d{5}[A-Z]{2}\d{7}$/.test(text) && stateOfPlan(text) !== undefined)
    ? text
    : undefined;

/**
 * Returns the new plan year, which is the later one in column names such as `PlanID_2026` and `PlanID_2027`.
 *
 * @throws {ExplainedError} if the file lacks them
 */
export function findPlanYear({ table, columns }: CmsFile): number {
  const years = [...columns.keys()].flatMap((name) => /^planid(\d{4})$/.exec(name)?.[1] ?? []).map(Number);
  const planYear = years.find((year) => years.includes(year - 1));
  if (planYear !== undefined) return planYear;
  throw new ExplainedError(
    `${nameTable(table)} needs plan ID columns for two years, such as PlanID_2026 and PlanID_2027.`,
  );
}

/**
 * Reads the Plan ID Crosswalk, the federal file that says which plan succeeds each of last year's plans. It has a row
 * for each plan and county.
 */
export async function* readCrosswalk(file: CmsFile, states: States): AsyncGenerator<Item> {
  const planYear = findPlanYear(file);
  const byState = new Map<string, Renewal[]>();
  yield* visitRows(file, states, (row) => {
    const from = row.require(`PlanID_${planYear - 1}`, readPlanId);
    const state = stateOfPlan(from ?? noPlan);
    if (from === undefined || state === undefined || states?.has(state) === false) return;
    const to = row.require(`PlanID_${planYear}`, readPlanId);
    const county = requireCounty(row, 'FIPSCode', state);
    const reason = row.require('ReasonForCrosswalk', readWhole);
    // `00000` is the whole county.
    const zipCode = row.cell('ZipCode', (text) =>
      readWhole(text) === 0 ? '' : readFullZipCode(text, state),
    );
    if (to === undefined || county === undefined || reason === undefined || zipCode.kind === 'unreadable')
      return;
    const ageOffTo = row.read(`AgeOffPlanID_${planYear}`, readPlanId);
    const renewal = {
      from,
      to: to === noPlan ? undefined : to,
      ageOffTo: ageOffTo === noPlan ? undefined : ageOffTo,
      zipCode: zipCode.value || undefined,
      reason,
    };
    for (const code of toCurrentCodes(county))
      getOrAdd(byState, state, () => []).push({ ...renewal, county: code });
  });
  for (const [state, renewals] of byState) yield { kind: 'renewals', state, planYear, renewals };
}

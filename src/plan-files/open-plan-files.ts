import { ExplainedError } from '../lib/explained-error.ts';
import { toObjectId } from '../plan/id.ts';
import { chooseCmsFiles } from './cms/choose-files.ts';
import { readCmsFiles } from './cms/files.ts';
import { readStoredPremiums, type StoredKeys } from './cms/stored-premiums.ts';
import { recognise } from './recognise.ts';
import { type NamedFile, nameOf } from './sheets/decode.ts';
import type { UnreadableCell } from './sheets/row.ts';
import { openCsv, openWorkbook, type Table } from './sheets/table.ts';
import { type StatedPlan, statePlan, statePremiums } from './stated-plan.ts';
import { groupRows } from './table/group-rows.ts';
import { readPremiumTables, toPlanKey } from './table/premium-table.ts';

/** Reads the plans of tables, each time from the beginning. */
export type ReadPlans = (
  org: string,
  /** Gets cells that no plan has. */
  report: (cell: UnreadableCell) => void,
  /** Gets what people should know about the files. */
  note: (text: string) => void,
  /** Lists stored plans with what finds their premiums; undefined without an API. */
  listStored?: () => Promise<readonly StoredKeys[]>,
) => AsyncIterable<StatedPlan>;

/**
 * Opens files that are tables: the two files of CMS, or a simple one as CSV or xlsx. Recognises them by their contents.
 * Returns undefined for no file, and for a single one that is no table.
 *
 * @param needsPlan whether each row of a simple table must name its plan
 * @throws {ExplainedError} if the files do not belong together, or are packed
 */
export async function openPlanFiles(
  given: readonly NamedFile[],
  needsPlan = false,
): Promise<ReadPlans | undefined> {
  const files = await Promise.all(given.map(async (file) => ({ file, kind: await recognise(file) })));
  const ofCms = files.flatMap(({ file, kind }) =>
    typeof kind === 'string' || kind.cms === undefined
      ? []
      : [{ file, cms: kind.cms, delimiter: kind.delimiter }],
  );
  if (ofCms.length > 0 && ofCms.length === files.length) {
    const { plans, benefits, premiums } = chooseCmsFiles(ofCms);
    if (plans !== undefined) return (org, report) => readCmsFiles({ plans, benefits, premiums }, org, report);
    if (premiums !== undefined)
      return (_, report, __, listStored) => readStoredPremiums(premiums, report, listStored);
  }
  if (files.length < 2 && files.every(({ kind }) => kind === 'json')) return undefined;
  const opened = files.map(async ({ file, kind }): Promise<readonly Table[]> => {
    if (kind === 'xlsx') return await openWorkbook(file);
    if (kind !== 'json' && kind.cms === undefined) return [openCsv(file, kind.delimiter)];
    throw new ExplainedError(
      `${nameOf(file)} is no simple table. Give one file, or files that belong together.`,
    );
  });
  const tables = (await Promise.all(opened)).flat();
  return (org, _, note) => readSimpleTables(tables, org, needsPlan, note);
}

async function* readSimpleTables(
  tables: readonly Table[],
  org: string,
  needsPlan: boolean,
  note: (text: string) => void,
): AsyncGenerator<StatedPlan> {
  const { premiums, others } = await readPremiumTables(tables);
  if (others.length > 0 || premiums.size === 0) {
    for await (const rows of groupRows(others, needsPlan, note)) {
      const { id, planYear } = statePlan(rows, org);
      const key = toPlanKey(id, planYear);
      const found = premiums.get(key);
      premiums.delete(key);
      yield statePlan(rows, org, found?.cells, found?.premiums);
    }
  }
  for (const found of premiums.values())
    yield statePremiums(toObjectId(org, found.id, found.planYear), found);
}

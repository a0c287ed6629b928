import { normalize } from '../../../files/plans/cms/columns.ts';
import { type CmsFile, type CmsKind, nameKind } from '../../../files/plans/cms/kinds.ts';
import { nameTable } from '../../../files/sheets/row.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';

export interface PremiumFiles {
  readonly rates: CmsFile;
  readonly serviceAreas: CmsFile;
  readonly ratingAreas: readonly CmsFile[];
  /**
   * Whether the import also has the file of plans. Rates without it may be a correction for only one region of a state.
   */
  readonly hasPlans: boolean;
}

/** The files of one import. If one is absent, stored plans keep the values that it would have supplied. */
export interface CmsFiles {
  readonly plans: CmsFile | undefined;
  readonly benefits: CmsFile | undefined;
  readonly networks: CmsFile | undefined;
  readonly premiums: PremiumFiles | undefined;
  readonly crosswalk: CmsFile | undefined;
  readonly zipCodes: CmsFile | undefined;
  readonly skipped: readonly CmsFile[];
  /**
   * Set if the only usable files are landscape files, the government's lists of plans and prices by county. They have
   * too little detail to create plans, but stored plans can be checked against them. This is the error to show if there
   * are no such plans.
   */
  readonly refusal?: string;
}

/**
 * Sorts files by what they contain.
 *
 * @param hasStore see `ReadOptions`
 * @throws {ExplainedError} if a file or a column is missing, or there is one too many
 */
export function chooseCmsFiles(files: readonly CmsFile[], hasStore = false): CmsFiles {
  const explain = (problem: string): string => [...files.map(nameKind), problem].join(' ');
  const refuse = (problem: string): never => {
    throw new ExplainedError(explain(problem));
  };
  const findAll = (name: CmsKind['name']) => files.filter(({ kind }) => kind.name === name);
  const find = (name: CmsKind['name']): CmsFile | undefined => {
    const [file, other] = findAll(name);
    return other === undefined ? file : refuse('Import only one file of each kind.');
  };
  const skipped = files.filter(({ kind }) => 'isSkipped' in kind);
  if (skipped.length === files.length)
    refuse('Planbase does not need it: import the files with plans, benefits, rates, and service areas.');

  const [plans, benefits, networks] = [
    find('Plan Attributes'),
    find('Benefits and Cost Sharing'),
    find('Network'),
  ];
  const [rates, serviceAreas] = [find('Rate'), find('Service Area')];
  const landscapes = findAll('landscape');
  const ratingAreas = [...findAll('Rating Areas'), ...landscapes];
  if (landscapes.length + skipped.length === files.length) {
    const problem =
      'It has too few ages and services for plans: import it with the CMS Public Use Files, for its rating areas and to check their plans.';
    if (!hasStore || landscapes.some(({ kind, columns }) => columns.findMissing(kind.needs))) refuse(problem);
    const none = { premiums: undefined, crosswalk: undefined, zipCodes: undefined };
    return { plans, benefits, networks, ...none, skipped, refusal: explain(problem) };
  }
  const hasPlans = plans !== undefined;
  const hasPremiums =
    rates !== undefined && serviceAreas !== undefined && (hasPlans || ratingAreas.length > 0);
  if (!hasPremiums && (rates ?? serviceAreas ?? ratingAreas[0]) !== undefined)
    refuse(
      'Premiums need three files together: Rate, Service Area, and the landscape file or a table of rating areas.',
    );

  if (plans === undefined ? benefits !== undefined : benefits === undefined && !hasPremiums)
    refuse('Plans need two files together: Plan Attributes, and Benefits and Cost Sharing.');
  if (plans === undefined && networks !== undefined) refuse('Networks need the Plan Attributes file.');

  for (const file of files) if (!skipped.includes(file)) requireColumns(file);
  return {
    plans,
    benefits,
    networks,
    premiums: hasPremiums ? { rates, serviceAreas, ratingAreas, hasPlans } : undefined,
    crosswalk: find('Plan ID Crosswalk'),
    zipCodes: find('Census ZIP code'),
    skipped,
  };
}

/** @throws {ExplainedError} if a column is missing or repeated */
export function requireColumns({ table, kind, header, columns }: CmsFile): void {
  const missing = columns.findMissing(kind.needs);
  if (missing !== undefined)
    throw new ExplainedError(`${nameTable(table)} is missing the column ${missing}.`);
  // Skips the check for duplicate column names. The landscape file has some, but only in columns that are not read.
  if (kind.name === 'landscape') return;
  const names = header.texts.map(normalize);
  const repeated = names.findIndex((name, index) => name !== '' && names.indexOf(name) < index);
  if (repeated >= 0)
    throw new ExplainedError(
      `${nameTable(table)} has two columns named ${header.texts[repeated]}. Delete one.`,
    );
}

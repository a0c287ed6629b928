import { findHeader, type Header } from '../../sheets/header.ts';
import { nameTable, type Row, type TableRow } from '../../sheets/row.ts';
import type { Table } from '../../sheets/table.ts';
import { CmsColumns, listNames, normalize } from './columns.ts';

/**
 * The CMS Public Use Files, and the tables that go with them. A table gets the first kind whose `marks` columns it has.
 * The columns in `needs` are required. A kind that `isSkipped` has nothing that Planbase stores. CMS is the federal
 * agency that publishes plan data.
 */
const kinds = [
  {
    name: 'Benefits and Cost Sharing',
    marks: ['PlanId', 'BenefitName or IsCovered'],
    needs: ['BenefitName', 'IsCovered'],
  },
  {
    name: 'Rate',
    marks: ['PlanId', 'IndividualRate or RateEffectiveDate'],
    needs: ['BusinessYear', 'RatingAreaId', 'Age', 'IndividualRate'],
  },
  {
    name: 'Service Area',
    marks: ['ServiceAreaId', 'CoverEntireState'],
    needs: ['BusinessYear', 'StateCode', 'IssuerId'],
  },
  { name: 'Plan ID Crosswalk', marks: ['CrosswalkLevel', 'ReasonForCrosswalk'], needs: ['FIPSCode'] },
  {
    name: 'landscape',
    marks: ['Plan ID (Standard Component)', 'Rating Area'],
    needs: ['StateCode', 'FIPS County Code'],
  },
  { name: 'Rating Areas', marks: ['Rating Area', 'FIPS County Code or ZIP prefix'], needs: ['StateCode'] },
  {
    name: 'Network',
    marks: ['NetworkId', 'NetworkName'],
    needs: ['BusinessYear', 'StateCode', 'IssuerId', 'NetworkURL'],
  },
  { name: 'Business Rules', marks: ['IssuerId', 'AgeDeterminationRule'], needs: [], isSkipped: true },
  { name: 'Machine-Readable URL', marks: ['IssuerId', 'URL Submitted'], needs: [], isSkipped: true },
  {
    name: 'Transparency in Coverage',
    marks: ['IssuerId', 'Issuer_Claims_Received or Issuer_Claims_Received_In_Network'],
    needs: [],
    isSkipped: true,
  },
  { name: 'Census ZIP code', marks: ['GEOID_ZCTA5_20', 'GEOID_COUNTY_20'], needs: ['AREALAND_PART'] },
  {
    name: 'Plan Attributes',
    marks: ['PlanId'],
    needs: [
      'BusinessYear',
      'PlanType',
      'PlanEffectiveDate',
      'TEHBDedInnTier1Individual or MEHBDedInnTier1Individual',
    ],
  },
] as const;

export type CmsKind = (typeof kinds)[number];

export interface CmsFile {
  readonly table: Table;
  readonly kind: CmsKind;
  readonly header: Header;
  readonly columns: CmsColumns;
  /** Called for each row that is read, so that a second consumer needs no second pass. */
  readonly onRow?: (row: Row, source: TableRow) => void;
}

const knownNames = new Set(
  kinds
    .flatMap(({ marks, needs }) => [...marks, ...needs])
    .flatMap((names) => names.split(' or '))
    .flatMap(listNames),
);

/** Returns undefined if a table is of none of these kinds. */
export function recognize(table: Table): CmsFile | undefined {
  const header = findHeader(table, (name) => knownNames.has(normalize(name)));
  if (header === undefined) return undefined;
  const columns = new CmsColumns(header.texts);
  const kind = kinds.find(({ marks }) => columns.findMissing(marks) === undefined);
  return kind && { table, kind, header, columns };
}

export const nameKind = ({ table, kind }: CmsFile): string => `${nameTable(table)} is the ${kind.name} file.`;

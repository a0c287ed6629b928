/** Reads rows of the Benefits and Cost Sharing file. */

import type { CmsColumns } from '../../../files/plans/cms/columns.ts';
import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import type { Finding } from '../../../files/plans/layout.ts';
import {
  type Limit,
  readCovered,
  readLimit,
  readText,
  readYesNo,
  saysNothing,
} from '../../../files/sheets/cells.ts';
import {
  isMarked,
  nameTable,
  type Parse,
  type Row,
  type TableRow,
  type UnreadableCell,
} from '../../../files/sheets/row.ts';
import type { Price } from '../../../src/plan/care/cost-sharing.ts';
import { assignCodes, toServiceCode } from '../../../src/plan/care/service-codes.ts';
import { type BenefitDraft, present } from '../../../src/plan/rates/make.ts';
import { readName } from './values.ts';

/** Returns the columns with the price of a benefit in a network tier. */
const toPriceColumns = (tier: string) => ({
  copay: `Copay${tier}`,
  coinsurance: `Coins${tier}`,
  /** Until 2015, a separate column said whether an in-network price applies after the deductible. */
  isAfter: `IsSubjToDed${tier.replace('Inn', '')}`,
});

const firstTier = toPriceColumns('InnTier1');
const otherTiers = [
  ['in-network-2', toPriceColumns('InnTier2')],
  ['out-of-network', toPriceColumns('OutofNet')],
] as const;

/** All columns that a benefit is read from. Together, their cells form the cache key. */
const benefitColumns = [
  'BenefitName',
  'IsCovered',
  'IsExclFromInnMOOP',
  'LimitQty',
  'LimitUnit',
  'Exclusions',
  'Explanation',
  ...[firstTier, ...otherTiers.map(([, columns]) => columns)].flatMap(Object.values<string>),
];

/**
 * Reports missing price columns as an error. The files for states that run their own insurance exchange never have
 * prices, so they get only a note. They are recognized by the spaces or underscores in their column names.
 */
export function checkPriceColumns({ table, header, columns }: CmsFile): Finding[] {
  const missing = [firstTier.copay, firstTier.coinsurance].filter((name) => !columns.has(name));
  // A short extract may have only one of the two price columns. A file with other network tiers always has both.
  const hasTiers = otherTiers.some(([, tier]) => columns.has(tier.copay) || columns.has(tier.coinsurance));
  if (missing.length < (hasTiers ? 1 : 2)) return [];
  if (missing.length === 2 && /[ _]/.test(header.texts[columns.get('BenefitName')]?.trim() ?? '')) {
    const text = `${nameTable(table)} has no copays or coinsurance, which CMS does not publish for state-based exchanges. The plans show only which services they cover.`;
    return [{ kind: 'note', text }];
  }
  const column = missing.join(' or ');
  const problem = `is missing, so benefits ${missing.length === 2 ? 'have no' : 'lack some'} prices`;
  return [
    {
      kind: 'cell',
      cell: { file: table.file, sheet: table.sheet, row: header.row, column, value: '', problem },
    },
  ];
}

/** A year's files have 1.5 million benefits, mostly duplicates, so plans share equal ones. */
export class Benefits {
  readonly #known = new Map<string, BenefitDraft>();
  readonly #columns: readonly { readonly name: string; readonly at: number }[];

  constructor(columns: CmsColumns) {
    this.#columns = benefitColumns
      .map((name) => ({ name, at: columns.get(name) }))
      .filter(({ at }) => at >= 0);
  }

  /**
   * Returns undefined if the row does not say whether the plan covers the benefit.
   *
   * @param unreadable the list to which the row adds its unreadable cells
   */
  read(row: Row, { cells }: TableRow, unreadable: readonly UnreadableCell[]): BenefitDraft | undefined {
    // Text cells are read directly. Other cells go through `row`, which reports unreadable ones.
    const texts = this.#columns.map(({ name, at }) =>
      typeof cells[at] === 'string' ? cells[at] : row.text(name),
    );
    const key = texts.join('\0');
    const known = this.#known.get(key);
    if (known !== undefined && !cells.some(isMarked)) return known;
    const benefit = readBenefit(row);
    if (benefit !== undefined && unreadable.length === 0) this.#known.set(key, benefit);
    return benefit;
  }
}

function readBenefit(row: Row): BenefitDraft | undefined {
  const name = row.require('BenefitName', readName);
  // The federal files leave the cell blank for most benefits that are not covered.
  const covered = row.isBlank('IsCovered') ? false : row.require('IsCovered', readCovered);
  if (name === undefined || covered === undefined) return undefined;
  const readNote = (column: string) => row.read(column, readText)?.replaceAll('\\n', '\n');
  return {
    name,
    covered,
    ...(covered && readTerms(row)),
    ...present({
      limit: readQuantity(row),
      exclusions: readNote('Exclusions'),
      notes: readNote('Explanation'),
    }),
    code: toServiceCode(name),
  };
}

function readTerms(row: Row): Partial<BenefitDraft> {
  const tiers = otherTiers.flatMap(([tier, columns]) => {
    const price = readTierPrice(row, columns);
    return price === undefined ? [] : [{ tier, ...price }];
  });
  return {
    ...readTierPrice(row, firstTier),
    ...(tiers.length > 0 && { otherTiers: tiers }),
    ...(row.read('IsExclFromInnMOOP', readYesNo) && { isExcludedFromOutOfPocketLimit: true }),
  };
}

function readTierPrice(row: Row, columns: typeof firstTier): Price | undefined {
  const price = row.price(columns);
  // CMS has separate columns for copays and coinsurance, so a bare percentage in the copay column is misplaced.
  if (price?.text !== undefined && /^[^$]*%/.test(row.text(columns.copay))) {
    row.unreadable(columns.copay);
    return { text: price.text };
  }
  const isAfter = price?.deductibleApplies === 'no' && row.read(columns.isAfter, readYesNo);
  return isAfter ? { ...price, deductibleApplies: 'first' } : price;
}

function readQuantity(row: Row): BenefitDraft['limit'] {
  const unit = row.text('LimitUnit');
  const parse: Parse<Limit> = (quantity, notation) => readLimit(quantity, unit, notation);
  return saysNothing(unit) ? row.read('LimitQty', parse) : row.require('LimitQty', parse, 'limit');
}

/** Terms of single benefits that the Plan Attributes file states. */
export type Caps = Pick<BenefitDraft, 'freeVisits' | 'copayVisits' | 'maxCopayDays' | 'maxCoinsurance'>;

const otherStays = ['childbirth', 'mental-health-inpatient', 'substance-use-inpatient'];

/** Adds each cap to the benefits that it is meant for. */
export function applyCaps(benefits: readonly BenefitDraft[], caps: Caps): readonly BenefitDraft[] {
  if (Object.keys(caps).length === 0) return benefits;
  const { freeVisits, copayVisits, maxCopayDays, maxCoinsurance } = caps;
  return [...assignCodes(benefits)].map(([code, benefit]) => {
    if (!benefit.covered) return benefit;
    if (code === 'primary-care') return { ...benefit, ...present({ freeVisits, copayVisits }) };
    if (code === 'specialty-drugs') return { ...benefit, ...present({ maxCoinsurance }) };
    const isCapped = code === 'hospital-stay' || (otherStays.includes(code) && benefit.per === 'day');
    return isCapped ? { ...benefit, ...present({ maxCopayDays }) } : benefit;
  });
}

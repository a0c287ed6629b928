/** Writes the market of `federal-market.ts` as the landscape workbook, with the size and shape of the real one. */

import type { StandardPlan } from '../../../workshop/bench/federal-market.ts';
import { toEhbShare, toLimits, toRate } from './federal-files.ts';
import { pack } from './harness/zip.ts';

const rowCount = 90_000;

const office = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"';
const styles = { dollars: 1, percent: 2 };

/** A row: a medical plan in a county. */
interface LandscapeRow {
  readonly plan: StandardPlan;
  readonly county: string;
  readonly area: number;
}

/** An undefined value is a blank cell. */
type Column = readonly [
  title: string,
  value: (offer: LandscapeRow) => string | number | undefined,
  style?: number,
];

const repeat = (count: number, make: (at: number) => Column) =>
  Array.from({ length: count }, (_, at) => make(at));

const toPremiumColumn = (title: string, ages: readonly number[]): Column => [
  title,
  ({ plan, area }) => Number(ages.reduce((sum, age) => sum + Number(toRate(plan, area, age)), 0).toFixed(2)),
  styles.dollars,
];

const premiumColumns: readonly Column[] = [
  toPremiumColumn('Premium Child Age 0-14', [14]),
  toPremiumColumn('Premium Child Age 18', [18]),
  ...[21, 27, 30, 40, 50, 60].map((age) => toPremiumColumn(`Premium Adult Individual Age ${age}`, [age])),
  ...[21, 30, 40, 50, 60].map((age) => toPremiumColumn(`Premium Couple ${age}`, [age, age])),
  ...['Couple', 'Individual'].flatMap((who) =>
    ['1 child', '2 children', '3 or more children'].flatMap((children, at) =>
      [21, 30, 40, 50].map((age) =>
        toPremiumColumn(`${who}+${children}, Age ${age}`, [
          ...(who === 'Couple' ? [age, age] : [age]),
          ...Array.from({ length: at + 1 }, () => 14),
        ]),
      ),
    ),
  ),
];

/** Only silver plans have the three variants with cost-sharing reductions. */
function listCostColumns(variant: string, label: string): Column[] {
  const toColumn = (title: string, write: (plan: StandardPlan) => string): Column => [
    `${title} - ${label}`,
    ({ plan }) => (plan.variants.includes(variant) ? write(plan) : undefined),
  ];
  const limits = (['deductible', 'maximum'] as const).flatMap((name) =>
    ['Individual', 'Family', 'Family (Per Person)'].flatMap((whom) => {
      const title = `${name === 'deductible' ? 'Deductible' : 'Maximum Out Of Pocket'} - ${whom}`;
      const write = (plan: StandardPlan) =>
        `$${(toLimits(plan, variant)[name] * (whom === 'Family' ? 2 : 1)).toLocaleString('en-US')}`;
      return [toColumn(`Medical ${title}`, write), toColumn(`Drug ${title}`, () => 'Included in Medical')];
    }),
  );
  const prices = repeat(10, (at) =>
    toColumn(`Service ${at}`, ({ number }) => `$${((number * 7 + at * at) % 90) * 5} Copay after deductible`),
  );
  return [...limits, ...prices];
}

/** The real file has about as many columns. Only the names of those that Planbase reads are the real ones. */
const columns: readonly Column[] = [
  ['State Code', ({ plan }) => plan.insurer.state.code],
  ['FIPS County Code', ({ county }) => Number(county)],
  ['County Name', ({ county }) => `County ${county}`],
  ['Metal Level', ({ plan }) => plan.metalLevel],
  ['Issuer Name', ({ plan }) => `Insurer ${plan.insurer.id}`],
  ['HIOS Issuer ID', ({ plan }) => plan.insurer.id],
  ['Plan ID (Standard Component)', ({ plan }) => plan.id],
  ['Rating Area', ({ area }) => `Rating Area ${area}`],
  ...repeat(11, (at) => [`Link ${at}`, ({ plan }) => `https://insurer.example/${at}?plan=${plan.id}`]),
  ['EHB Percent of Total Premium', ({ plan }) => toEhbShare(plan), styles.percent],
  ...premiumColumns,
  ...listCostColumns('01', 'Standard'),
  ...listCostColumns('04', '73 Percent'),
  ...listCostColumns('05', '87 Percent'),
  ...listCostColumns('06', '94 Percent'),
];

/** Returns the workbook in a zip archive, as CMS publishes it. */
export async function packLandscape(plans: readonly StandardPlan[]): Promise<Blob> {
  const workbook = await pack(
    Object.entries(toLandscapeParts(plans)).map(([path, texts]) => [path, new Blob([...texts]).stream()]),
  );
  return await pack([['Individual_Market_Medical.xlsx', workbook.stream()]]);
}

/** Returns the parts of the workbook by their paths. They must be read in this order. */
function toLandscapeParts(plans: readonly StandardPlan[]): Record<string, Iterable<string>> {
  const strings = new Map<string, number>();
  const relate = (...targets: (readonly [kind: string, path: string])[]) => [
    '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">',
    ...targets.map(
      ([kind, path]) => `<Relationship Id="${kind}" Type="${office}/${kind}" Target="${path}"/>`,
    ),
    '</Relationships>',
  ];
  return {
    '[Content_Types].xml': ['<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>'],
    '_rels/.rels': relate(['officeDocument', 'xl/workbook.xml']),
    'xl/_rels/workbook.xml.rels': relate(
      ['worksheet', 'sheet1.xml'],
      ['styles', 'styles.xml'],
      ['sharedStrings', 'sharedStrings.xml'],
    ),
    'xl/workbook.xml': [
      `<workbook ${main} xmlns:r="${office}"><sheets>`,
      '<sheet name="Individual_Market_Medical" sheetId="1" r:id="worksheet"/></sheets></workbook>',
    ],
    'xl/styles.xml': [
      `<styleSheet ${main}><numFmts><numFmt numFmtId="164" formatCode="&quot;$&quot;#,##0.00"/></numFmts>`,
      '<cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="10"/></cellXfs></styleSheet>',
    ],
    'xl/sheet1.xml': writeSheet(listOffers(plans), strings),
    'xl/sharedStrings.xml': writeStrings(strings),
  };
}

/** The market has more offers than the real file has rows, so this has Texas and the first other counties, each whole. */
function listOffers(plans: readonly StandardPlan[]): LandscapeRow[] {
  const offers = plans
    .filter(({ isDental }) => !isDental)
    .flatMap((plan) =>
      plan.insurer.areas.flatMap((area) =>
        (plan.insurer.state.areas[area - 1] ?? []).map((county) => ({ plan, county, area })),
      ),
    )
    .sort((a, b) => Number(a.county) - Number(b.county));
  const isTexan = ({ plan }: LandscapeRow) => plan.insurer.state.code === 'TX';
  const firstLeftOut = offers.filter((offer) => !isTexan(offer))[rowCount - offers.filter(isTexan).length];
  return offers.filter((offer) => isTexan(offer) || offer.county < (firstLeftOut?.county ?? 'none'));
}

const toLetters = (column: number): string =>
  (column < 26 ? '' : toLetters(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26));

function* writeSheet(offers: readonly LandscapeRow[], strings: Map<string, number>): Generator<string> {
  const writeRow = (row: number, values: readonly ReturnType<Column[1]>[]) => {
    const cells = values.map((value, at) => {
      if (value === undefined) return '';
      const style = columns[at]?.[2];
      const start = `<c r="${toLetters(at)}${row}"${style === undefined ? '' : ` s="${style}"`}`;
      if (typeof value === 'number') return `${start}><v>${value}</v></c>`;
      if (!strings.has(value)) strings.set(value, strings.size);
      return `${start} t="s"><v>${strings.get(value)}</v></c>`;
    });
    return `<row r="${row}" spans="1:${columns.length}">${cells.join('')}</row>`;
  };
  yield `<?xml version="1.0" encoding="UTF-8"?>\n<worksheet ${main}><sheetData>`;
  yield writeRow(1, [`${offers.length} displayed records`]);
  const titles = columns.map(([title]) => title);
  yield writeRow(2, titles);
  for (const [at, offer] of offers.entries()) {
    const values = columns.map(([, value]) => value(offer));
    yield writeRow(3 + at, values);
  }
  yield '</sheetData></worksheet>';
}

function* writeStrings(strings: ReadonlyMap<string, number>): Generator<string> {
  yield `<sst ${main}>${[...strings.keys()].map((text) => `<si><t>${text}</t></si>`).join('')}</sst>`;
}

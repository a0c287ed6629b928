import { strToU8, zipSync } from 'fflate';

const office = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"';
const toAttribute = (text: string) => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;');

interface Parts {
  /** Attributes and content of each sheet. */
  readonly sheets: readonly (readonly [attributes: string, content: string])[];
  readonly settings?: string;
  readonly calculation?: string;
  readonly strings?: string;
  readonly formats?: readonly string[];
  /** The content of the style sheet, in place of that for `formats`. */
  readonly styles?: string;
  /** The content of a table on the first sheet. */
  readonly table?: string;
}

/** Writes a workbook from pieces of XML. */
export function pack({
  sheets,
  settings = '',
  calculation = '',
  strings = '',
  formats = [],
  styles,
  table,
}: Parts): Uint8Array {
  const type = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
  const part = (name: string, kind: string) =>
    `<Override PartName="/xl/${name}.xml" ContentType="${type}.${kind}+xml"/>`;
  const relation = (id: string, kind: string, name: string) =>
    `<Relationship Id="${id}" Type="${office}/${kind}" Target="${name}.xml"/>`;
  const files: Record<string, string> = {
    '[Content_Types].xml': `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
      ${part('workbook', 'sheet.main')}${part('sharedStrings', 'sharedStrings')}${part('styles', 'styles')}
      ${sheets.map((_, at) => part(`worksheets/s${at}`, 'worksheet')).join('')}</Types>`,
    '_rels/.rels': `<Relationships>${relation('main', 'officeDocument', '/xl/workbook')}</Relationships>`,
    'xl/workbook.xml': `<workbook ${main} xmlns:r="${office}">${settings}<sheets>
      ${sheets.map(([attributes], at) => `<sheet name="S${at}" sheetId="${at + 1}" r:id="r${at}" ${attributes}/>`).join('')}
      </sheets>${calculation}</workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">
      ${relation('strings', 'sharedStrings', 'sharedStrings')}${relation('styles', 'styles', '../xl/styles')}
      ${sheets.map((_, at) => relation(`r${at}`, 'worksheet', `worksheets/s${at}`)).join('')}</Relationships>`,
    'xl/sharedStrings.xml': `<sst ${main}>${strings}</sst>`,
    'xl/styles.xml': `<styleSheet ${main}><numFmts>
      ${formats.map((code, at) => `<numFmt numFmtId="${164 + at}" formatCode="${toAttribute(code)}"/>`).join('')}</numFmts>
      <cellXfs><xf numFmtId="0"/>${formats.map((_, at) => `<xf numFmtId="${164 + at}"/>`).join('')}</cellXfs></styleSheet>`,
  };
  if (styles !== undefined) files['xl/styles.xml'] = `<styleSheet ${main}>${styles}</styleSheet>`;
  if (table !== undefined) {
    files['xl/worksheets/_rels/s0.xml.rels'] =
      `<Relationships>${relation('t', 'table', '../tables/t')}</Relationships>`;
    files['xl/tables/t.xml'] = `<table ${main}>${table}</table>`;
  }
  for (const [at, [, content]] of sheets.entries())
    files[`xl/worksheets/s${at}.xml`] = `<worksheet ${main}>${content}</worksheet>`;
  return zipSync(Object.fromEntries(Object.entries(files).map(([name, xml]) => [name, strToU8(xml)])));
}

export interface FormattedRow {
  /** A cell such as `~$20` is struck out, and so is the first word of `~HMO~ PPO`. */
  readonly cells: readonly (string | number)[];
  /** Such as `hidden="1"`. */
  readonly attributes?: string;
}

/** Writes a workbook with one sheet. `after` is the XML that follows its cells, such as a filter. */
export function packRows(rows: readonly FormattedRow[], after = '', parts: Partial<Parts> = {}): Uint8Array {
  const toCell = (cell: string | number) => {
    const [, old, rest] = /^~(.+)~(.+)$/s.exec(String(cell)) ?? [];
    if (old !== undefined)
      return `<c t="inlineStr"><is><r><rPr><strike/></rPr><t>${old}</t></r><r><t>${rest}</t></r></is></c>`;
    const [, strike, text = ''] = /^(~?)(.*)$/s.exec(String(cell)) ?? [];
    const style = `s="${strike ? 1 : 0}"`;
    return /^\d+(?:\.\d+)?$/.test(text)
      ? `<c ${style}><v>${text}</v></c>`
      : `<c ${style} t="inlineStr"><is><t>${text}</t></is></c>`;
  };
  const xml = rows.map(
    ({ cells, attributes = '' }) => `<row ${attributes}>${cells.map(toCell).join('')}</row>`,
  );
  const styles = '<fonts><font/><font><strike/></font></fonts><cellXfs><xf/><xf fontId="1"/></cellXfs>';
  return pack({ sheets: [['', `<sheetData>${xml.join('')}</sheetData>${after}`]], styles, ...parts });
}

/** Makes a workbook. A line that begins with `!` is hidden, and a cell that begins with `~` is struck out. */
export const toWorkbook = (text, ...more) =>
  packRows(
    text.split('\n').map((line) => ({
      cells: line.replace(/^!/, '').split(','),
      attributes: line.startsWith('!') ? 'hidden="1"' : '',
    })),
    ...more,
  );

import { ExplainedError } from '../lib/explained-error.ts';
import { CmsColumns } from './cms/columns.ts';
import { type NamedFile, nameOf, peek, readChunks, toUtf8 } from './sheets/decode.ts';

/** How much of a file may show what it is. */
const maxBeginning = 65_536;
const maxLinesAboveHeader = 20;
/** How a zip archive begins, and where it has the name of its first file. */
const zip = { mark: 'PK\u0003\u0004', nameAt: 30 };

/** The public files of CMS, with columns that none of the later ones has. */
const cmsFiles = [
  { cms: 'Benefits and Cost Sharing', columns: ['PlanId', 'BenefitName'] },
  { cms: 'Rate', columns: ['PlanId', 'IndividualRate'] },
  { cms: 'Service Area', columns: ['ServiceAreaId', 'CoverEntireState'] },
  { cms: 'Rating Areas', columns: ['FIPS County Code', 'Rating Area'] },
  { cms: 'Network', columns: ['NetworkId', 'NetworkName'] },
  { cms: 'Business Rules', columns: ['IssuerId', 'AgeDeterminationRule'] },
  { cms: 'Plan ID Crosswalk', columns: ['CrosswalkLevel', 'ReasonForCrosswalk'] },
  { cms: 'Plan Attributes', columns: ['PlanId'] },
] as const;

export type CmsName = (typeof cmsFiles)[number]['cms'];
/** A table as text has a delimiter. `cms` is the name of the file if it is one of CMS. */
export type Kind = 'json' | 'xlsx' | { readonly delimiter: string; readonly cms?: CmsName };

/**
 * Recognises a file by its contents.
 *
 * @throws {ExplainedError} if it is packed
 */
export async function recognise(file: NamedFile): Promise<Kind> {
  const raw = await peek(readChunks(file), (bytes) => bytes.length >= maxBeginning);
  const start = new TextDecoder('latin1').decode(raw.beginning);
  if (start.startsWith(zip.mark)) {
    // An xlsx file is an archive, too.
    if (/^[ -~]+\.(csv|txt|json|ndjson)/i.test(start.slice(zip.nameAt)))
      throw new ExplainedError(`${nameOf(file)} is a zip archive. Unpack it first.`);
    return 'xlsx';
  }
  // A workbook with a password, or an old one: its reader says what to do.
  if (start.startsWith('\u00D0\u00CF\u0011\u00E0')) return 'xlsx';
  const { beginning } = await peek(toUtf8(raw.whole), (bytes) => bytes.length >= maxBeginning);
  const text = new TextDecoder().decode(beginning).trimStart();
  return /^[[{]/.test(text) ? 'json' : recogniseTable(text);
}

function recogniseTable(text: string): Kind {
  const lines = text.split(/\r?\n|\r/, maxLinesAboveHeader + 1);
  const headers = [',', ';', '\t'].flatMap((delimiter) =>
    lines.map((line) => {
      const cells = line.split(delimiter);
      return { delimiter, width: cells.length, columns: new CmsColumns(cells) };
    }),
  );
  for (const { delimiter, columns } of headers) {
    // The columns of a simple table may have any names besides.
    if (columns.get('plan') >= 0) return { delimiter };
    const file = cmsFiles.find((each) => columns.findMissing(each.columns) === undefined);
    if (file !== undefined) return { delimiter, cms: file.cms };
  }
  const [widest] = headers.toSorted((a, b) => b.width - a.width);
  return widest === undefined || widest.width < 2 ? 'json' : { delimiter: widest.delimiter };
}

import { parseSaved, type SavedCorrections } from '../../../files/columns/corrections.ts';
import { readChunks, readText } from '../../../files/text/decode.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';

/** A larger JSON file has plans, and is not read into memory. */
const maxBytes = 2_000_000;

/** Returns undefined for any other file, also one that is not in Unicode. The reader of plans says what is wrong with it. */
const readColumns = (file: File) => readText(readChunks(file)).then(parseSaved, () => undefined);

/** Separates a colleague's `columns.json` from the files with plans. */
export async function separateColumnFiles(
  files: readonly File[],
): Promise<{ readonly withPlans: readonly File[]; readonly dropped: readonly SavedCorrections[] }> {
  const withPlans: File[] = [];
  const dropped: SavedCorrections[] = [];
  for (const file of files) {
    const mayHaveColumns = /\.json$/i.test(file.name) && file.size <= maxBytes;
    const saved = mayHaveColumns ? await readColumns(file) : undefined;
    if (saved?.length) dropped.push(...saved);
    else withPlans.push(file);
  }
  if (dropped.length > 0 && withPlans.length === 0)
    throw new ExplainedError('This file only says what columns mean. Choose it together with your sheet.');
  return { withPlans, dropped };
}

/** The spreadsheet that `census` and `renewals` read, and the workbook that they write. */
import { existsSync, realpathSync } from 'node:fs';
import { userPath } from '../../../cli/user-path.ts';
import { writeWhole } from '../../../cli/write-whole.ts';
import type { Sheet } from '../../../files/sheets/sheet.ts';
import { writeWorkbook } from '../../../files/sheets/write-workbook.ts';
import { UsageError } from '../../../src/commands/command.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { hidePasswords } from '../../../src/lib/hide-passwords.ts';
import { toPrintable } from '../../../src/lib/printable.ts';

/** @param noun what the spreadsheet is, such as `census` */
export async function openFiles(
  noun: string,
  [path, ...others]: readonly string[],
  name: string | undefined,
) {
  if (path === undefined || others.length > 0) throw new UsageError(`Name one ${noun} file.`);
  if (!name?.endsWith('.xlsx')) throw new UsageError('Name the workbook: --out quote.xlsx.');
  const [file, out] = [Bun.file(userPath(path)), userPath(name)];
  if (isSameFile(userPath(path), out))
    throw new UsageError(`--out would overwrite the ${noun}. Name another file.`);
  if (!(await file.exists())) throw new ExplainedError(`There is no file ${file.name}.`);
  /** @param origin of the plans, which may be fictional. Whoever gets the workbook must see it, too */
  const write = async (sheets: readonly Sheet[], origin: string, signal: AbortSignal) => {
    const note = `The plans are ${hidePasswords(origin)}.`;
    console.error(toPrintable(note));
    const workbook = await writeWorkbook(
      sheets.map((sheet) =>
        sheet.name === 'About' ? { ...sheet, rows: [...sheet.rows, ['Plans', note]] } : sheet,
      ),
    );
    await writeWhole(out, signal, async (written) => void (await Bun.write(written, workbook)));
  };
  return { file, out, write };
}

/** Paths may differ by a link or, on macOS and Windows, in case. */
function isSameFile(...paths: readonly [string, string]): boolean {
  const [one, other] = paths.map((path) => (existsSync(path) ? realpathSync.native(path) : path));
  return one === other;
}

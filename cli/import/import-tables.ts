import { CliError } from '../../local/cli-error.ts';
import { unlessAborted } from '../../local/interrupt.ts';
import { readClaim } from '../../local/token.ts';
import { toReason } from '../../src/lib/error-reason.ts';
import { toPrintable } from '../../src/lib/printable.ts';
import type { ReadPlans } from '../../src/plan-files/open-plan-files.ts';
import type { UnreadableCell } from '../../src/plan-files/sheets/row.ts';
import type { Api } from './api.ts';
import { ExportedPlans } from './exported-plans.ts';
import { decideAll, type TableImport, toLines } from './table-import.ts';
import type { ConvertedTable } from './transfer.ts';
import { UnreadableCells } from './unreadable-cells.ts';

/** Options of the command. */
interface Options {
  readonly org?: string | undefined;
  readonly replace: boolean;
  readonly overwrite: boolean;
  readonly strict: boolean;
  readonly 'dry-run': boolean;
  readonly 'remove-missing': boolean;
}

/** Where the plans go. */
interface Targets {
  /** Writes them to a file; undefined if they go to the API. */
  readonly convert: ((lines: ReturnType<typeof toLines>) => Promise<number>) | undefined;
  readonly send: (table: ConvertedTable) => Promise<number>;
}

/**
 * Imports the plans of tables. Returns the exit code.
 *
 * @param path to which the names of the reports are added
 */
export async function importTables(
  readPlans: ReadPlans,
  path: string,
  options: Options,
  api: Api,
  signal: AbortSignal,
  { convert, send }: Targets,
): Promise<number> {
  const cells = new UnreadableCells(`${path}.unreadable.ndjson`);
  const org = options.org ?? readClaim(await api.newToken().catch(suggestOrg), 'org');
  const isDryRun = options['dry-run'];
  const mayReplace = convert === undefined && (options.replace || isDryRun);
  const subject = mayReplace && !options.overwrite ? readClaim(await api.newToken(), 'sub') : undefined;
  let stored: Promise<ExportedPlans> | undefined;
  const readStored = () => (stored ??= ExportedPlans.read(api, signal));
  const said = new Set<string>();
  const note = (text: string): void => {
    // Files may be read twice.
    if (!said.has(text)) console.error(toPrintable(text));
    said.add(text);
  };
  const report = (cell: UnreadableCell) => cells.add(cell);
  const table: TableImport = {
    plans: () =>
      readPlans(org, report, note, mayReplace ? async () => (await readStored()).listKeys() : undefined),
    report,
    readStored: convert === undefined ? readStored : undefined,
    rules: mayReplace ? { subject, removesMissing: options['remove-missing'] } : undefined,
  };
  const work = async (): Promise<number> => {
    if (options.strict) {
      for await (const _ of decideAll(table)) signal.throwIfAborted();
      if (cells.count > 0) return 1;
    }
    if (convert !== undefined) return await convert(toLines(table, 0, note));
    if (!isDryRun) {
      const conversion = [org, subject, options['remove-missing'] && 'remove-missing'].filter(
        (each) => typeof each === 'string',
      );
      return await send({ conversion, lines: (offset, say) => toLines(table, offset, say) });
    }
    // Loads the validators, which would delay every command.
    const { compareDecisions, printComparisons } = await import('./compare-plans.ts');
    const comparisons = compareDecisions(decideAll(table));
    return await unlessAborted(signal, printComparisons(comparisons, await readStored()));
  };
  const code = await work();
  for (const text of cells.describe()) console.error(toPrintable(text));
  return cells.count > 0 ? code || 1 : code;
}

function suggestOrg(cause: unknown): never {
  throw new CliError(`${toReason(cause)} Or name the organisation of the plans by --org.`, { cause });
}

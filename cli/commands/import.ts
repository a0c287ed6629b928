import { createWriteStream, existsSync, statSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { CliError } from '../../local/cli-error.ts';
import { chooseInstance } from '../../local/instance.ts';
import { onInterrupt, unlessAborted } from '../../local/interrupt.ts';
import { defineCommand } from '../../src/commands/command.ts';
import type { Line } from '../../src/json/lines.ts';
import { openPlanFiles } from '../../src/plan-files/open-plan-files.ts';
import type { Api } from '../import/api.ts';
import { ExportedPlans } from '../import/exported-plans.ts';
import { importTables } from '../import/import-tables.ts';
import { openSource, PlanFile, warnIfCut } from '../import/read-plans.ts';
import { endLine, maxLineBytes } from '../import/sender.ts';
import { type ConvertedTable, openTransfer, transferAll } from '../import/transfer.ts';
import { userPath } from '../user-path.ts';
import { writeWhole } from '../write-whole.ts';
import { apiOptions, openApi } from './api-options.ts';

export const importPlans = defineCommand(
  'import',
  'import plans from a file',
  {
    purpose:
      'Imports the plans of a JSON file through the API: one per line (NDJSON), or a list. It may be of any size, in ' +
      'UTF-8 or UTF-16, and compressed with gzip. Also takes tables: a CSV or xlsx file with one row for each benefit, ' +
      'and the files of plans that CMS publishes. Cells that it cannot read are listed in <file>.unreadable.ndjson. ' +
      'To resume after an interruption, run the command again with the same file. Lines that ' +
      'fail are written to <file>.failed.ndjson, each with its error.',
    operands: [
      ['<file|-> [file…]', 'A file with plans, tables that belong together, or - for standard input.'],
    ],
    options: {
      replace: { text: 'Replace existing plans that differ. Without it, such lines fail.' },
      org: { value: 'ORG', text: 'Organisation of the plans in a table. Default: that of the token.' },
      out: { value: 'FILE', text: 'Only write the plans to this file, one per line (NDJSON).' },
      'dry-run': { text: 'Only print which plans --replace would create and change, and what differs.' },
      overwrite: { text: 'With --replace and a table, also change plans that somebody else has changed.' },
      'remove-missing': {
        text: 'With --replace and a table, remove services and rates that it lacks from its plans.',
      },
      strict: { text: 'Import nothing if a cell of a table cannot be read.' },
      'plan-in-every-row': { text: 'Refuse a table with rows that do not name their plan.' },
      ...apiOptions,
    },
    exitCodes: '1 if anything was not imported, 130 if interrupted.',
    examples: [
      'import plans.ndjson',
      'import plans.xlsx --dry-run',
      'import plans.xlsx --replace',
      'import plans.xlsx --org example.com --out plans.ndjson',
      'import plan-attributes-puf.csv benefits-and-cost-sharing-puf.csv',
      'import - --replace < plans.ndjson',
    ],
  },
  async ({ values, operands, env }) => {
    const instance = chooseInstance(env);
    const [file] = operands;
    if (file === undefined || (file === '-' && operands.length > 1))
      throw new CliError('Give a file, or - alone for standard input.');
    if (values.out !== undefined && values['dry-run'])
      throw new CliError('Give --out or --dry-run, not both.');
    const paths = file === '-' ? [] : operands.map(userPath);
    for (const each of paths) requireFile(each);
    const api = openApi(values, instance, env);
    const signal = onInterrupt();
    const out = values.out === undefined ? undefined : userPath(values.out);
    const target = { url: api.url, existing: values.replace ? 'replace' : 'keep' } as const;
    const send = (table?: ConvertedTable) =>
      transferAll(openTransfer(instance, paths, target, table), {
        ...api,
        signal,
        renewable: values.token === undefined,
        target: { ...target, isStrict: table !== undefined },
      });
    const [path] = paths;
    const files = paths.map((each) => Bun.file(each));
    const tables = await openPlanFiles(files, values['plan-in-every-row']);
    if (path !== undefined && tables !== undefined) {
      const convert = out === undefined ? undefined : (lines: Lines) => writeLines(lines, out, signal);
      return await importTables(tables, path, values, api, signal, { convert, send });
    }
    if (out === undefined && !values['dry-run']) return await send();
    const plans = new PlanFile(openSource(path), 0, maxLineBytes);
    const code =
      out === undefined ? await rehearse(plans, api, signal) : await writeLines(plans.lines(), out, signal);
    return warnIfCut(plans) ? 1 : code;
  },
);

type Lines = AsyncIterable<Line>;

async function rehearse(plans: PlanFile, api: Api, signal: AbortSignal): Promise<number> {
  // Loads the validators, which would delay every command.
  const { compareLines, printComparisons } = await import('../import/compare-plans.ts');
  const stored = await ExportedPlans.read(api, signal);
  return await unlessAborted(signal, printComparisons(compareLines(plans.lines(), stored), stored));
}

async function writeLines(lines: Lines, out: string, signal: AbortSignal): Promise<number> {
  await writeWhole(out, signal, (path) => pipeline(toNdjson(lines), createWriteStream(path), { signal }));
  return 0;
}

async function* toNdjson(lines: AsyncIterable<Line>): AsyncGenerator<Uint8Array> {
  for await (const { number, bytes } of lines) {
    if (bytes === undefined) throw new CliError(`Line ${number} is longer than ${maxLineBytes} bytes.`);
    yield endLine(bytes);
  }
}

function requireFile(path: string): void {
  if (!existsSync(path)) throw new CliError(`File not found: ${path}.`);
  if (!statSync(path).isFile())
    throw new CliError(`${path} is not a regular file. Pipe it to standard input and give - instead.`);
}

import { existsSync, statSync } from 'node:fs';
import { CliError } from '../../local/cli-error.ts';
import { chooseInstance } from '../../local/instance.ts';
import { onInterrupt } from '../../local/interrupt.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { runImport } from '../import/run-import.ts';
import { readStates } from '../import/states.ts';
import { userPath } from '../user-path.ts';
import { apiOptions, openApi } from './api-options.ts';

export const importPlans = defineCommand(
  'import',
  'import plans from a file',
  {
    purpose:
      'Imports the plans of a JSON file through the API: one per line (NDJSON), or a list. It may be of any size, in ' +
      'UTF-8 or UTF-16, and compressed with gzip. Also takes tables: a CSV or xlsx file with one row for each benefit, ' +
      'and the CMS Public Use Files, whose plans it declares to be the whole market of their state and year. ' +
      'Cells that it cannot read are listed in <file>.unreadable.ndjson. ' +
      'To resume after an interruption, run the command again with the same file. Lines that ' +
      'fail are written to <file>.failed.ndjson, each with its error.',
    operands: [
      ['<file|-> [file…]', 'A file with plans, tables that belong together, or - for standard input.'],
    ],
    options: {
      replace: { text: 'Replace existing plans that differ. Without it, such lines fail.' },
      org: { value: 'ORG', text: 'Organization of the plans in a table. Default: that of the token.' },
      state: { value: 'STATE', text: 'Import only these states from tables, such as TX or TX,OK.' },
      extract: { text: 'The CMS files are only part of a market: do not base tax credits on them.' },
      'whole-market': {
        text: 'The table or JSON file has all plans of its states and years: base tax credits on it.',
      },
      out: { value: 'FILE', text: 'Only write the plans to this file, one per line (NDJSON).' },
      'dry-run': { text: 'Only print which plans --replace would create and change, and what differs.' },
      overwrite: { text: 'With --replace and a table, also change plans that somebody else has changed.' },
      'remove-missing': {
        text: 'With --replace and a table, remove services and rates that it lacks from its plans.',
      },
      'confirm-values': { text: 'Import values that were named as implausible, such as a rate of 0.' },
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
      'import plan-attributes-puf.csv benefits-and-cost-sharing-puf.csv --state TX',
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
    if (values.extract && values['whole-market'])
      throw new CliError('Give --extract or --whole-market, not both.');
    const paths = file === '-' ? [] : operands.map(userPath);
    for (const each of paths) requireFile(each);
    return await runImport(paths, {
      instance,
      api: openApi(values, instance, env),
      states: readStates(values.state),
      signal: onInterrupt(),
      org: values.org,
      out: values.out === undefined ? undefined : userPath(values.out),
      dryRun: values['dry-run'],
      replace: values.replace,
      overwrite: values.overwrite,
      removeMissing: values['remove-missing'],
      confirmValues: values['confirm-values'],
      strict: values.strict,
      planInEveryRow: values['plan-in-every-row'],
      extract: values.extract,
      wholeMarket: values['whole-market'],
    });
  },
);

function requireFile(path: string): void {
  if (!existsSync(path)) throw new CliError(`File not found: ${path}.`);
  if (!statSync(path).isFile())
    throw new CliError(`${path} is not a regular file. Pipe it to standard input and give - instead.`);
}

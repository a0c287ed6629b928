import { existsSync, statSync } from 'node:fs';
import { CliError } from '../../local/cli-error.ts';
import { chooseInstance } from '../../local/instance.ts';
import { onInterrupt } from '../../local/interrupt.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { runImport, waitOption } from '../import/run-import.ts';
import { readStates } from '../import/states.ts';
import { userPath } from '../user-path.ts';
import { apiOptions, openApi } from './api-options.ts';

export const importPlans = defineCommand(
  'import',
  'import plans from a file',
  {
    purpose:
      'Imports plans through the API. It reads JSON (one plan per line, or an array) of any size, in UTF-8 or UTF-16, ' +
      'plain or gzipped; CSV or xlsx tables with one row per benefit; and the CMS Public Use Files, whose plans it ' +
      'declares to be the whole market for their state and year. It ends when the plans are stored. Quotes include ' +
      'them right away; search follows, and on a terminal the command shows how far it is. ' +
      'To resume after an interruption, run the same command again. Unreadable cells are listed in ' +
      '<file>.unreadable.ndjson, and rejected lines with their errors in <file>.failed.ndjson.',
    operands: [
      ['<file|-> [file…]', 'A file with plans, tables that belong together, or - for standard input.'],
    ],
    options: {
      replace: { text: 'Replace existing plans that differ. Without it, they are rejected.' },
      org: { value: 'ORG', text: 'Organization of the plans in a table. Default: from the token.' },
      state: { value: 'STATE', text: 'Import only these states from tables, such as TX or TX,OK.' },
      extract: {
        text: 'The CMS files are only part of a market: withdraw no plans, and do not base tax credits on them.',
      },
      'whole-market': {
        text: 'The table or JSON file has all plans of its states and years: base tax credits on it.',
      },
      out: { value: 'FILE', text: 'Only write the plans to this file, one per line (NDJSON).' },
      'dry-run': { text: 'Only show what --replace would create and change.' },
      overwrite: {
        text: 'With --replace, also update plans that someone else has changed, and undo edits to CMS plans.',
      },
      'remove-missing': {
        text: 'With --replace, remove the services and rates that a table lacks, and the insurers that CMS files lack.',
      },
      'confirm-values': { text: 'Import values that were flagged as implausible, such as a rate of 0.' },
      strict: { text: 'Import nothing if a table has an unreadable cell.' },
      'plan-in-every-row': { text: 'Reject a table that has rows without a plan ID.' },
      wait: waitOption,
      ...apiOptions,
    },
    exitCodes: '1 if anything was not imported or --wait gave up; 130 if interrupted.',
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
    const options = {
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
    };
    const usual = process.stderr.isTTY ? 'quotes' : 'stored';
    return await runImport(paths, options, values.wait ? 'search' : usual);
  },
);

function requireFile(path: string): void {
  if (!existsSync(path)) throw new CliError(`File not found: ${path}.`);
  if (!statSync(path).isFile())
    throw new CliError(`${path} is not a regular file. Pipe it to standard input and give - instead.`);
}

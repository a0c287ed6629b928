/** What `import` and `publish` share: which files to read, and how. */

import { existsSync, statSync } from 'node:fs';
import { hasQuotes } from '#add-on/installed.ts';
import type { StepOptions } from '../../files/plans/steps.ts';
import type { Options, Values } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { sayNeedsQuotes } from '../../src/lib/not-installed.ts';
import { encodingOption, readEncoding } from '../encoding.ts';
import { userPath } from '../user-path.ts';
import type { Reading } from './options.ts';
import { readStates } from './states.ts';

export const readingOptions = {
  ...encodingOption,
  state: { value: 'STATE', text: 'Read only these states from tables, such as TX or TX,OK.' },
  year: {
    value: 'YEAR',
    text: 'Read drug lists only for this plan year, which rows without years then belong to.',
  },
  extract: { text: 'The CMS files are only part of a market: do not base tax credits on them.' },
  'whole-market': {
    text: 'The table or JSON file has all plans of its states and years: base tax credits on it.',
  },
  'confirm-values': {
    text: 'Accept values that are in doubt, such as a rate of 0, a hidden row, or a short drug list.',
  },
  'list-outliers': { text: 'Name the CMS plans whose filed actuarial value is far from the modeled one.' },
  strict: { text: 'Change nothing if a table has an unreadable cell.' },
  'plan-in-every-row': { text: 'Reject a table that has rows without a plan ID.' },
} as const satisfies Options;

/** The options that apply only to CMS's files and drug lists. */
const optionsOfQuotes = ['year', 'extract', 'list-outliers'] as const;

export function toReading(values: Values<typeof readingOptions>): Omit<Reading, 'signal'> {
  const ofQuotes = optionsOfQuotes.find((option) => values[option]);
  if (ofQuotes !== undefined && !hasQuotes) throw new ExplainedError(sayNeedsQuotes(`--${ofQuotes}`));
  if (values.extract && values['whole-market'])
    throw new ExplainedError('Give --extract or --whole-market, not both.');
  if (values.year !== undefined && !/^20\d\d$/.test(values.year))
    throw new ExplainedError('--year must be a plan year, such as 2027.');
  return {
    encoding: readEncoding(values.encoding),
    year: values.year === undefined ? undefined : Number(values.year),
    states: readStates(values.state),
    confirmValues: values['confirm-values'],
    listOutliers: values['list-outliers'],
    strict: values.strict,
    planInEveryRow: values['plan-in-every-row'],
    extract: values.extract,
    wholeMarket: values['whole-market'],
  };
}

/** For files without a drug list. */
export function refuseYear({ year }: Pick<Reading, 'year'>): void {
  if (year !== undefined) throw new ExplainedError('--year works only with drug lists.');
}

export const toStepOptions = (org: string, reading: Reading): Omit<StepOptions, 'stored' | 'rules'> => ({
  org,
  states: reading.states,
  needsPlan: reading.planInEveryRow,
  scope: reading.wholeMarket ? 'whole' : reading.extract ? 'extract' : 'listed',
  isConfirmed: reading.confirmValues ?? false,
});

/** Returns absolute paths; none for standard input. */
export function toPaths(operands: readonly string[]): string[] {
  const [file] = operands;
  if (file === undefined || (file === '-' && operands.length > 1))
    throw new ExplainedError('Give a file, or - alone for standard input.');
  const paths = file === '-' ? [] : operands.map(userPath);
  for (const path of paths) {
    if (!existsSync(path)) throw new ExplainedError(`File not found: ${path}.`);
    if (!statSync(path).isFile())
      throw new ExplainedError(
        `${path} is not a regular file. Pipe it to standard input and give - instead.`,
      );
  }
  return paths;
}

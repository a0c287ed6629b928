import type { Engines } from '../engines.ts';
import { findLost, type Lost, writeBack } from '../maintenance/backup/recover.ts';
import { findUndeclaredMarkets } from '../maintenance/backup/undeclared-markets.ts';
import { withEngines } from '../roles/engines.ts';
import type { MarketName } from '../store/markets.ts';
import { orFault } from './backup.ts';
import { defineCommand, exitCodes } from './command.ts';
import { withStoreConfig } from './with-config.ts';

export const recover = defineCommand(
  'recover',
  'find and restore plans that survive only in the history',
  {
    purpose:
      'Finds plans whose newest revision is in the history but not in the store: writes made after the backup that ' +
      'the store was restored from, or all plans if Redis lost its data. With --write, writes them again. Run it ' +
      'while the Planbase processes are running. The history has no market declarations, so the command names the ' +
      'markets that you need to import again. See docs/operate/backup.md.',
    options: {
      write: { text: 'Write the lost revisions. Without it, the command only lists them.' },
    },
    exitCodes:
      '0 no plan was lost, or all were recovered; 1 there are lost plans; 2 invalid options; 3 an engine is ' +
      'unreachable; 130 interrupted.',
    examples: ['recover', 'recover --write'],
  },
  ({ values, env }) =>
    withStoreConfig(env, (config, signal) =>
      orFault(() =>
        withEngines(config, async (engines) => {
          engines.store.streamBytes = config.streamBytes;
          const code = await (values.write ? repeat : list)(engines, signal);
          console.error(describeDeclarations(await findUndeclaredMarkets(engines.store, signal)));
          return code;
        }),
      ),
    ),
);

/** Writes all lost revisions again. Returns the exit code. */
async function repeat(engines: Engines, signal: AbortSignal): Promise<number> {
  let pass: Pass;
  // A plan that was written may have given up objects that a rejected one needs.
  do pass = await writeAll(engines, signal);
  while (pass.written > 0 && pass.rejected.length > 0);
  for (const line of pass.rejected) console.log(line);
  console.log(pass.rejected.length === 0 ? 'No plans are lost.' : `Rejected: ${pass.rejected.length}`);
  return pass.rejected.length === 0 ? exitCodes.success : exitCodes.failure;
}

/** Prints all lost revisions. Returns the exit code. */
async function list(engines: Engines, signal: AbortSignal): Promise<number> {
  let count = 0;
  for await (const page of findLost(engines, signal)) {
    for (const lost of page) console.log(describe(lost));
    count += page.filter(({ document }) => document.operation !== 'delete').length;
  }
  if (count === 0) console.log('No plans are lost.');
  else console.log(`Lost plans: ${count}. Write them again with --write.`);
  return count === 0 ? exitCodes.success : exitCodes.failure;
}

function describeDeclarations(undeclared: readonly MarketName[]): string {
  const markets = undeclared.map(({ org, state, planYear }) => `  ${org}  ${state} ${planYear}`);
  return [
    'Market declarations, crosswalks, ZIP code tables, and drug lists are not in the history. If Redis lost data, ' +
      'those made after the last backup are gone.',
    ...(markets.length > 0
      ? ['These markets have silver plans but no declaration, so they have no tax credit:']
      : []),
    ...markets,
    'To get them back, recover the plans and then repeat the latest fetch or import of each market, with the same ' +
      'files and options. If your own program declared a market, repeat its PATCH /v1/markets requests.',
  ].join('\n');
}

interface Pass {
  readonly written: number;
  /** A line for each plan that the store does not accept. */
  readonly rejected: readonly string[];
}

async function writeAll({ store, search }: Engines, signal: AbortSignal): Promise<Pass> {
  let written = 0;
  const rejected: string[] = [];
  for await (const page of findLost({ store, search }, signal)) {
    const lost = page.filter(({ document }) => document.operation !== 'delete');
    const results = await Promise.all(lost.map((each) => writeBack(store, each)));
    for (const [index, each] of lost.entries()) {
      const result = results[index];
      if (result === undefined) continue;
      if ('reason' in result) rejected.push(`${describe(each)}: rejected, ${result.reason}`);
      else {
        written += 1;
        console.log(`${describe(each)}: written as ${result.revision}`);
      }
    }
  }
  return { written, rejected };
}

function describe({ document, stored }: Lost): string {
  const { plan, revision, operation, actor, at } = document;
  const what = `${operation} by ${actor} at ${new Date(at).toISOString()}`;
  const has = stored === '0' ? 'the store has no such plan' : `the store has ${stored}`;
  const note = operation === 'delete' ? '. Delete it again if it should be gone' : '';
  return `${plan}  ${revision}  ${what}; ${has}${note}`;
}

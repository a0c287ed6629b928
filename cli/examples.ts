import { join } from 'node:path';
import { CliError, throwUnreachable } from '../local/cli-error.ts';
import { sendCommand } from '../local/engines/redis.ts';
import type { MainJobDeps } from '../local/main-job.ts';
import { readClaim } from '../local/token.ts';
import type { Names } from '../src/names.ts';
import { openPlanFiles } from '../src/plan-files/open-plan-files.ts';
import type { UnreadableCell } from '../src/plan-files/sheets/row.ts';
import { describe } from '../src/plan-files/sheets/unreadable.ts';
import plan from '../test/fixtures/plan.json' with { type: 'json' };
import { sendAll } from './import/send-all.ts';
import { type Answer, Sender } from './import/sender.ts';
import { toLines } from './import/table-import.ts';

const connectMs = 5_000;

/** A question that these plans answer: which silver plans can a 40-year-old buy in Harris County, and at what price? */
export const exampleQuestion = '/v1/plans?planYear=2026&county=48201&age=40&metalLevel=Silver&sort=premium';

/** A request for `POST /v1/quotes` that these plans answer. */
export const exampleQuote = { zipCode: '77004', people: [{ age: 34 }], limit: 3 };

/** Reads the example plans, for the organisation in the token. */
async function openExamples({ instance, token, print }: Pick<MainJobDeps, 'instance' | 'token' | 'print'>) {
  const files = ['plans.csv', 'premiums.csv'].map((name) => Bun.file(join(instance.root, 'examples', name)));
  const readPlans = await openPlanFiles(files);
  if (readPlans === undefined) throw new CliError(`examples/plans.csv is no table.`);
  const report = (cell: UnreadableCell): never => {
    throw new CliError(describe(cell));
  };
  const plans = () => readPlans(readClaim(token, 'org'), report, () => {}, undefined);
  return toLines({ plans, report, readStored: undefined, rules: undefined }, 0, print);
}

/** Returns whether a store has plans that are no examples, of any organisation. */
export async function hasOwnPlans(
  { redisUrl, names }: { readonly redisUrl: string; readonly names: Names },
  reading: Parameters<typeof openExamples>[0],
): Promise<boolean> {
  const examples = new Set([plan.objectId]);
  for await (const { bytes } of await openExamples(reading))
    examples.add(JSON.parse(new TextDecoder().decode(bytes)).objectId);
  // One more than there are examples.
  const range = ['0', String(examples.size)];
  const found = await sendCommand(redisUrl, connectMs, 'ZRANGE', names.key('plans'), ...range).catch(
    (cause) => throwUnreachable('Redis', cause),
  );
  return Array.isArray(found) && found.some((id) => !examples.has(id));
}

/** Writes the plans of examples/plans.csv that do not exist yet. Throws a CliError if the API fails. */
export async function writeExamples(
  { apiUrl, ...reading }: Omit<MainJobDeps, 'elasticsearchUrl'>,
  signal: AbortSignal,
): Promise<void> {
  const { token, print } = reading;
  const answers: Answer[] = [];
  const lines = await openExamples(reading);
  await sendAll(new Sender(lines, (_, answer) => answers.push(answer)), {
    target: { url: apiUrl, existing: 'keep' },
    newToken: async () => token,
    renewable: false,
    signal,
    say: print,
  });
  const created = answers.filter(({ outcome }) => outcome === 'created').length;
  const known = answers.length - created;
  if (created > 0) await untilSearchable(apiUrl, token, answers);
  print(
    `examples/plans.csv: ${created} plans were written${known > 0 ? `, ${known} were there already` : ''}`,
  );
}

/** People search next, so a list that waits for the newest plan is requested first. */
async function untilSearchable(apiUrl: string, token: string, answers: readonly Answer[]): Promise<void> {
  const revisions = answers.map(({ etag = '""' }) => Number(etag.slice(1, -1)));
  const headers = { authorization: `Bearer ${token}`, 'change-token': `${Math.max(...revisions)}` };
  await (await fetch(`${apiUrl}/v1/plans?limit=1`, { headers })).arrayBuffer();
}

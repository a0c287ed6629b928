/** Where a command gets its quotes: from a published folder, from an API, or from the fictional examples. */

import { userPath } from '../../../cli/user-path.ts';
import { chooseInstance, type Environment } from '../../../local/instance.ts';
import { defaultAccount } from '../../../local/issuer/account.ts';
import { type Options, UsageError } from '../../../src/commands/command.ts';
import { describeProblem } from '../../../src/lib/describe-problem.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { Failure } from '../../../src/lib/failure.ts';
import { isProduction, program } from '../../../src/lib/terminal/program.ts';
import { createPublishedApi } from '../../published/fetch.ts';
import type { ReadFile } from '../../published/folder.ts';
import { readFrom } from '../../published/read-source.ts';

export const fromOption = {
  from: { value: 'FOLDER-OR-URL', text: 'Quote the plans of a published folder, without a server.' },
} as const satisfies Options;

type Source = Readonly<Partial<Record<'from' | 'url' | 'token' | 'org', string | undefined>>>;

export interface Quoter {
  /** Completes "The plans are …". */
  readonly origin: string;
  /** Both send a request that changes nothing, and throw an ExplainedError if nothing responds. */
  get(path: string): Promise<Response>;
  post(path: string, body: unknown): Promise<Response>;
}

/** Opens the folder of `--from`, or else the API. Throws an ExplainedError if the folder cannot be read. */
async function openQuoter(source: Source, env: Environment, signal: AbortSignal): Promise<Quoter> {
  const { from, url, token } = source;
  if (from !== undefined) {
    if ((url ?? token) !== undefined) throw new UsageError('Give --from, or --url and --token, not both.');
    const isUrl = /^(https?|file):/i.test(from);
    if (isUrl && !URL.canParse(from)) throw new UsageError('--from is not a valid URL.');
    const location = isUrl ? from : userPath(from);
    // A query may be a secret, and the origin goes into workbooks.
    const shown = isUrl ? location.replace(/\?.*/s, '') : location;
    return openPublished(readFrom(location), (date) => `from ${shown}, published on ${date}`);
  }
  // A quote from a folder need not load these.
  const [{ openApi }, { send }] = await Promise.all([
    import('../../../cli/commands/api-options.ts'),
    import('../../../cli/import/api.ts'),
  ]);
  const api = openApi(source, chooseInstance(env), env);
  return {
    origin: `from Planbase at ${api.url}`,
    get: (path) => send(api, 'GET', path, undefined, signal),
    post: (path, body) => send(api, 'POST', path, body, signal),
  };
}

/**
 * Like `openQuoter`, but falls back to the fictional market if nothing is named and no instance runs.
 *
 * @param options with `isForWorkbook`, a stopped instance is an ExplainedError, because the workbook may replace one that
 * has its real plans
 */
export async function openQuoterOrExamples(
  source: Source,
  env: Environment,
  signal: AbortSignal,
  { isForWorkbook = false } = {},
): Promise<Quoter> {
  const { from, url, token, org = defaultAccount.org } = source;
  if ((from ?? url ?? token) !== undefined || isProduction) return openQuoter(source, env, signal);
  const { hasRun, isRunning } = await import('./running-instance.ts');
  const instance = chooseInstance(env);
  if (await isRunning(instance)) return openQuoter(source, env, signal);
  if (isForWorkbook && hasRun(instance))
    throw new ExplainedError(
      `Planbase is not running, so no workbook was written. Start it with ${program} up, or pass --from. ` +
        `For fictional plans, first run ${program} publish FOLDER --examples.`,
    );
  const { publishExamples } = await import('../publish/from-examples.ts');
  return openPublished(
    await publishExamples(org),
    () => 'fictional examples, because Planbase is not running and there is no --from',
  );
}

async function openPublished(readFile: ReadFile, toOrigin: (date: string) => string): Promise<Quoter> {
  // A book's clients are in any order, and all of them must get the prices of the edition that its origin names.
  const api = createPublishedApi(readFile, { isPinned: true, maxBytes: Infinity });
  const folder = await api.reader.refresh().catch((cause) => {
    throw cause instanceof Failure
      ? new ExplainedError(`The plans are not available. ${cause.detail}`, { cause })
      : cause;
  });
  return {
    origin: toOrigin(folder.manifest.date),
    get: (path) => api.fetch(new Request(`published:${path}`)),
    post: (path, body) =>
      api.fetch(new Request(`published:${path}`, { method: 'POST', body: JSON.stringify(body) })),
  };
}

/** Says in one line why a request was refused. */
export async function explainRefusal(response: Response): Promise<string> {
  return describeProblem(await response.json().catch(() => undefined), response.status);
}

/** Fetches again what a folder remembers, and publishes it as one edition. */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sayDetail, withHeldDetails } from '../../../src/commands/details.ts';
import { findNow } from '../../../src/lib/days.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { program } from '../../../src/lib/terminal/program.ts';
import { hasOwnExchange } from '../../rules/enrollment/exchanges.ts';
import { copyAreas } from '../fetch/copy-areas.ts';
import {
  addRequest,
  describeDerived,
  listAddressOptions,
  type Remembered,
  type Request,
  readRequest,
  recordRequest,
} from '../fetch/request.ts';
import { isNamed, type MarketName, type PublishOptions } from '../publish/options.ts';
import { runPublish } from '../publish/run-publish.ts';
import { findLastCheck, type Site } from '../publish/site.ts';
import { Findings } from './findings.ts';
import { listJobs } from './jobs.ts';
import { type Run, readSet } from './read-set.ts';
import { StagedEdition } from './staged-edition.ts';
import { listRetired } from './years.ts';

export interface UpdateOptions extends Pick<Run, 'folder' | 'values' | 'confirmValues' | 'signal'> {
  /** The path of a table that replaces the remembered one. */
  readonly ratingAreas: string | undefined;
  /** Also prints the messages about files that change nothing. */
  readonly verbose: boolean;
  readonly publishing: PublishOptions;
}

/** Returns the exit code. Throws an ExplainedError if the folder has nothing that it can update. */
export async function runUpdate(site: Site, options: UpdateOptions): Promise<number> {
  const { values, publishing } = options;
  const remembered = await readRequest(site);
  if (site.previous === undefined || remembered.markets.length === 0) {
    const what = site.previous === undefined ? 'Nothing is published in' : 'No plans were fetched into';
    throw new ExplainedError(
      `${what} ${site.folder}, so there is nothing to update. To publish CMS's plans there, run ${program} fetch YEAR --state STATE --publish FOLDER.`,
    );
  }
  const { manifest, contents } = site.previous;
  const today = findNow().toISOString().slice(0, 10);
  const thisYear = Number(today.slice(0, 4));
  const findings = new Findings(remembered.markets, today);
  const others = contents.markets.filter(
    (market) => market.planCount > 0 && !remembered.markets.includes(market),
  );
  const isRemoved = (market: MarketName) => isNamed(publishing.remove, market);
  const isSkipped = (market: MarketName) => isRemoved(market) || isNamed(others, market);
  const jobs = listJobs(remembered, { thisYear, values, isSkipped });
  noteOrigins(remembered, others, values, findings);

  const asked = await addAreas(remembered, options.ratingAreas, thisYear);
  const scratch = await mkdtemp(join(tmpdir(), 'planbase-update-'));
  await using _ = { [Symbol.asyncDispose]: () => rm(scratch, { recursive: true, force: true }) };
  const staged = new StagedEdition(manifest.org, site, scratch);
  for (const job of jobs) {
    async function check() {
      const { problemCount } = findings;
      sayDetail(`Checking ${job.states.join(', ')} ${job.year} …`);
      await readSet(job, { ...options, site, staged, request: asked, findings });
      const isChanged = job.states.some((state) => staged.isChanged({ state, planYear: job.year }));
      return isChanged || findings.problemCount > problemCount ? 'print' : 'drop';
    }
    await (options.verbose ? check() : withHeldDetails(check));
  }

  const read = staged.listMarkets();
  // The jobs go by year, so each state's latest comes last.
  const states = Object.fromEntries(read.map(({ state, planYear }) => [state, { latestYear: planYear }]));
  const retire = chooseRetired(
    [...remembered.markets, ...read].filter((each) => !isRemoved(each)),
    thisYear,
  );
  const { code, markets } = await runPublish(site, staged, {
    ...publishing,
    retire,
    unread: findings.listUnread(),
    checked: findings.hasFailures ? findLastCheck(manifest) : today,
    toRequest: recordRequest(addRequest(asked, { states, addressOptions: [] }), site.folder),
  });
  if (findings.hasFailures || markets.some(({ result }) => result === 'held'))
    findings.note(`Today does not count as a check. The last one was on ${findLastCheck(manifest)}.`);
  return findings.print(markets) ? 1 : code;
}

function noteOrigins(
  remembered: Remembered,
  others: readonly MarketName[],
  values: UpdateOptions['values'],
  findings: Findings,
): void {
  if (remembered.isDerived) findings.note(describeDerived(remembered));
  if (others.length > 0) {
    const names = others.map(({ state, planYear }) => `${state} ${planYear}`).join(', ');
    findings.note(`${names}: left alone, because these plans did not come from fetch.`);
  }
  if (remembered.addressOptions.length > 0 && listAddressOptions(values).length === 0) {
    const names = remembered.addressOptions.map((name) => `--${name}`).join(', ');
    findings.note(
      `The site was fetched with ${names}. Addresses are not remembered, so this run used the defaults.`,
    );
  }
}

async function addAreas(
  remembered: Remembered,
  path: string | undefined,
  thisYear: number,
): Promise<Request> {
  const states: Record<string, Request['states'][string]> = {};
  if (path !== undefined) {
    for (const [state, { latestYear }] of Object.entries(remembered.states)) {
      const ratingAreas = hasOwnExchange(state, Math.max(latestYear, thisYear) + 1)
        ? await copyAreas(path, state)
        : [];
      if (ratingAreas.length > 0) states[state] = { latestYear, ratingAreas };
    }
    if (Object.keys(states).length === 0)
      throw new ExplainedError(
        `${path} has no rating areas for a state-based exchange of this site. It needs the columns state, countyfip, and ratingarea.`,
      );
  }
  return addRequest(remembered, { states, addressOptions: [] });
}

function chooseRetired(markets: readonly MarketName[], thisYear: number): MarketName[] {
  return [...Map.groupBy(markets, ({ state }) => state)].flatMap(([state, own]) =>
    listRetired(
      own.map(({ planYear }) => planYear),
      thisYear,
    ).map((planYear) => ({ state, planYear })),
  );
}

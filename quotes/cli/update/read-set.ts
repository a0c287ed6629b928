/** Downloads and reads the files of one plan year and exchange. Whatever goes wrong stays with their markets. */
import { join } from 'node:path';
import { toReason } from '../../../src/lib/error-reason.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { unlessAborted } from '../../../src/lib/terminal/interrupt.ts';
import { law } from '../../rules/subsidy/law.ts';
import type { DrugTarget } from '../drugs/import-drugs.ts';
import type { Insurer } from '../drugs/insurers.ts';
import { DownloadFailure, describeFailure, downloadAll } from '../fetch/download-all.ts';
import { fetchDrugs } from '../fetch/fetch-drugs.ts';
import { readFetched } from '../fetch/import-fetched.ts';
import { listByState } from '../fetch/list-plans.ts';
import { writePublishedTables } from '../fetch/published-tables.ts';
import type { Request } from '../fetch/request.ts';
import { type FileSet, listDrugSources } from '../fetch/sources.ts';
import { toDrugTarget } from '../publish/drug-target.ts';
import { Edition } from '../publish/edition.ts';
import { addFiles } from '../publish/from-files.ts';
import type { Site } from '../publish/site.ts';
import type { Findings } from './findings.ts';
import type { StagedEdition } from './staged-edition.ts';

export interface Job {
  readonly year: number;
  readonly set: FileSet;
  readonly states: readonly string[];
  /** The subset of `states` that do not have this year yet. */
  readonly adding: readonly string[];
}

export interface Run {
  readonly site: Site;
  /** Gets the markets that could be read. */
  readonly staged: StagedEdition;
  readonly request: Request;
  /** For the downloads, which go to a subfolder for each year. */
  readonly folder: string;
  /** The command's options, such as `addressOptions` and `--allow-origin`. */
  readonly values: Readonly<Record<string, unknown>>;
  readonly confirmValues: boolean;
  readonly findings: Findings;
  readonly signal: AbortSignal;
}

interface Part {
  readonly edition: Edition;
  /** The states to take from it. */
  readonly states: readonly string[];
}

/** `run.findings` gets the reason for every state that is not staged. */
export async function readSet(job: Job, run: Run): Promise<void> {
  const { year: planYear } = job;
  let { states } = job;
  try {
    states = await findReady(job, run);
    const part = states.length === 0 ? undefined : await readPlans({ ...job, states }, run);
    if (part === undefined) return;
    await addDrugs(part, planYear, run);
    for (const state of part.states) await run.staged.stage(part.edition, { state, planYear });
  } catch (error) {
    run.signal.throwIfAborted();
    const left = states.filter((state) => !run.staged.hasPlans({ state, planYear }));
    run.findings.fail(left, planYear, ...explain(error, job, run));
  }
}

/** Returns the states to read. For a year that is new, it downloads only the list of plans. */
async function findReady({ year, set, states, adding }: Job, run: Run): Promise<readonly string[]> {
  const { findings, signal } = run;
  const published = states.filter((state) => !adding.includes(state));
  const hasLaw = year in law;
  if (published.length > 0) {
    if (!hasLaw) findings.waitForLaw(adding, year);
    return hasLaw ? states : published;
  }
  const [source] = set.sources;
  const folder = join(run.folder, String(year));
  let absence = `${source.url} has no plans for ${year}.`;
  try {
    const { paths } = await downloadAll(
      { ...set, sources: [source] },
      folder,
      { command: [], options: [] },
      signal,
    );
    if ((await unlessAborted(signal, listByState(paths[0] ?? '', year))).size > 0) {
      if (!hasLaw) findings.waitForLaw(states, year);
      return hasLaw ? states : [];
    }
  } catch (error) {
    if (!(error instanceof DownloadFailure && error.isAbsent)) throw error;
    absence = error.details;
  }
  findings.waitForFiles(states, year, absence);
  return [];
}

/** Returns undefined if the files have none of the states. */
async function readPlans(job: Job, run: Run): Promise<Part | undefined> {
  const { year, set } = job;
  const { site, findings, signal, confirmValues } = run;
  const { org } = run.staged;
  const folder = join(run.folder, String(year));
  const byHand = { command: ['publish', site.folder], options: ['--state', job.states.join(), '--org', org] };
  const { paths, missed, ratingAreasRemedy } = await downloadAll(set, folder, byHand, signal);
  const [source] = set.sources;
  const listed = await unlessAborted(signal, listByState(paths[0] ?? '', year));
  const covers = listed.size === 0 ? '' : ` It covers ${[...listed.keys()].sort().join(', ')}.`;
  findings.fail(
    job.states.filter((state) => !listed.has(state)),
    year,
    `${source.url} has no such plans for ${year}.${covers}`,
    `Check the URL (--${source.option}). If a state has started its own exchange, upgrade Planbase, or take it off the site with --remove.`,
  );
  const plans = new Map([...listed].filter(([state]) => job.states.includes(state)));
  if (plans.size === 0) return undefined;

  const edition = new Edition(org);
  for (const each of missed) findings.lackFile([...plans.keys()], year, describeFailure(each));
  const kept = await writePublishedTables(site.previous, { missed, year, states: [...plans.keys()], folder });
  const files = [...paths, ...kept, ...(set.isFederal ? [] : await writeAreas(job, run))];
  const listOutliers = run.values['list-outliers'] === true;
  const reading = { signal, confirmValues, listOutliers, states: new Set(plans.keys()), markets: [] };
  const code = await readFetched({ plans, ratingAreasRemedy }, year, () => addFiles(edition, files, reading));
  const markets = edition.listMarkets().filter(({ planYear }) => planYear === year);
  const states = [...plans.keys()].filter((name) =>
    markets.some(({ state, hasRates }) => state === name && hasRates),
  );
  findings.fail(
    [...plans.keys()].filter((state) => !states.includes(state)),
    year,
    'The files give no plan with rates.',
    `The messages above name the file, row and column. ${locateFiles(job, run)}`,
  );
  if (code !== 0) findings.doubt(states, year, `the files in ${folder} have problems.`);
  return { edition, states };
}

/** Returns the paths of the folder's tables of rating areas. */
async function writeAreas({ year, states: [state = ''] }: Job, { request, folder }: Run): Promise<string[]> {
  const paths: string[] = [];
  for (const table of request.states[state]?.ratingAreas ?? []) {
    const path = join(folder, String(year), `rating-areas-${state}-${paths.length + 1}.csv`);
    await Bun.write(path, `${table}\n`);
    paths.push(path);
  }
  return paths;
}

const drugFiles = { lists: 'the index of drug lists', names: 'RxTerms' };

/** The plans go ahead whatever happens to their drug lists. */
async function addDrugs({ edition, states: all }: Part, year: number, run: Run): Promise<void> {
  const { findings, signal, confirmValues } = run;
  const states = all.filter((state) => run.request.states[state]?.drugs);
  const sources = listDrugSources(year, { ...run.values, drugs: true });
  if (states.length === 0 || sources === undefined) return;
  const target: DrugTarget = {
    ...toDrugTarget(edition, run.site.previous),
    // The folder's other markets need not be read.
    listInsurers: async () => edition.insurers.list(),
    writeNames: async (names) => run.staged.drugs.setNames(names),
  };
  const unreachable = new Map<Insurer, string>();
  const onUnreachable = (insurers: readonly Insurer[], reason: string) => {
    for (const insurer of insurers) unreachable.set(insurer, reason);
  };
  const options = { signal, states: new Set(states), year, confirmValues, onUnreachable };
  try {
    const { code, lacking } = await fetchDrugs(sources, join(run.folder, String(year)), target, options);
    const published = run.site.previous?.contents;
    const hasLists = (name: string) =>
      published?.markets.some(
        ({ state, planYear, drugLists }) => state === name && planYear === year && drugLists,
      );
    const isPublished = { lists: states.every(hasLists), names: published?.drugNames !== undefined };
    if (code !== 0 || !lacking.every((name) => isPublished[name]))
      findings.lackDrugs(states, year, 'The messages above say why.');
    else
      for (const name of lacking) findings.lackFile(states, year, `Could not download ${drugFiles[name]}.`);
    for (const [insurer, reason] of unreachable) {
      const { state, issuerId } = insurer;
      if ((await target.readLists(insurer)) === undefined)
        findings.doubt([state], year, `insurer ${issuerId} has no drug list.\n${reason}`);
      else findings.note(`${state} ${year}: insurer ${issuerId} keeps its earlier drug list.\n${reason}`);
    }
  } catch (error) {
    signal.throwIfAborted();
    findings.lackDrugs(states, year, toReason(error));
  }
}

/** Returns what happened, and what to do. */
function explain(error: unknown, job: Job, run: Run): [reason: string, remedy: string] {
  if (error instanceof DownloadFailure)
    return [
      error.details,
      'If the server is only down, the next run will catch up. If a file has moved, pass its new URL, with {year} for the plan year.',
    ];
  if (error instanceof Error && 'syscall' in error)
    return [error.message, 'Check the permissions and the free space there, or choose another --folder.'];
  const files = locateFiles(job, run);
  if (error instanceof ExplainedError)
    return [
      error.message,
      `If their layout has changed, upgrade Planbase, or correct a copy and pass it to publish. ${files}`,
    ];
  return [
    `Planbase failed: ${(error instanceof Error && error.stack) || toReason(error)}`,
    `Please report this. ${files}`,
  ];
}

function locateFiles({ year, set }: Job, { folder }: Run): string {
  const urls = set.sources.map(({ url }) => `\n  ${url}`).join('');
  return `The files are in ${join(folder, String(year))}, from:${urls}`;
}

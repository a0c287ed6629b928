import { count } from '../../../src/lib/count.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import { program } from '../../../src/lib/terminal/program.ts';
import type { Change, MarketResult } from './choose-markets.ts';
import { givesWayToNothing } from './compare.ts';
import { describeChange } from './describe-change.ts';
import type { Edition } from './edition.ts';
import { isNamed, type PublishOptions } from './options.ts';
import type { Site } from './site.ts';

export type { MarketResult };

export interface Published {
  /** The exit code. */
  readonly code: number;
  /** The outcome for each market (a state and year), sorted by state, and then with the newest year first. */
  readonly markets: readonly MarketResult[];
}

/**
 * Publishes the new content in `edition`, and prints what changes in each market. By default, a market that would get
 * worse, for example by losing an insurer, is "held": it keeps its published version.
 */
export async function runPublish(
  site: Site,
  edition: Edition,
  options: PublishOptions = {},
): Promise<Published> {
  const { dryRun, json, isEverything, remove = [], retire = [], unread } = options;
  const [unplaced] = edition.unplaced;
  if (unplaced !== undefined) {
    const plans = count(edition.unplaced.length, 'plan');
    console.error(
      toPrintable(
        `Left out ${plans} that no quote can find without a planYear and a state or counties, such as ${unplaced}.`,
      ),
    );
  }
  const isIdle = edition.isEmpty && remove.length + retire.length === 0 && unread === undefined;
  if (edition.listMarkets().length === 0 && (isEverything || isIdle || site.previous === undefined)) {
    console.error(`There are no plans to publish, so ${site.folder} was not changed.`);
    return end(1, listLive(site, isEverything ? [givesWayToNothing] : []), options);
  }

  const compared = await site.publish(edition, options);
  const changes = compared.map((change): Change => {
    const reason = unread?.find((market) => isNamed([market], change))?.reason;
    return reason === undefined ? change : { ...change, result: 'held', reasons: [reason] };
  });
  const say = json ? console.error : console.log;
  for (const line of changes.flatMap(describeChange)) say(toPrintable(line));
  const known = [...(site.previous?.contents.markets ?? []), ...edition.listMarkets()];
  const unknown = remove.filter((name) => !known.some((market) => isNamed([name], market)));
  for (const { state, planYear } of unknown)
    console.error(`${[state, planYear].join(' ').trim()} is not on the site, so it was not removed.`);
  const held = compared.filter(({ result }) => result === 'held');
  if (held.length > 0) {
    const remedy = held.some(({ former }) => former !== undefined)
      ? 'Publish all files of a market together, or add --remove-missing to accept the losses.'
      : 'Publish the examples to another folder.';
    console.error(`Held ${count(held.length, 'market')}. The folder is still safe to upload. ${remedy}`);
  }
  if (dryRun) say(`This was a dry run, so ${site.folder} was not changed.`);
  else if (changes.every(({ result }) => result === 'unchanged')) say(`No plans changed in ${site.folder}.`);
  else if (changes.some(({ result }) => result !== 'held' && result !== 'unchanged')) {
    say(`Published to ${site.folder}. Anyone who can open that folder can read these plans.`);
    console.error(
      `To try it, run ${program} quote --from with that folder, or upload it to any static host.`,
    );
  }
  // Plans without a year or state are no error when a store is published, which may have plans not meant for quotes.
  const hasFaults = held.length + unknown.length > 0 || (unplaced !== undefined && !isEverything);
  const markets = changes.map(({ state, planYear, result, reasons }) => ({
    state,
    planYear,
    result,
    reasons,
  }));
  return end(hasFaults ? 1 : 0, markets, options);
}

/** Rewrites the page and its configuration. Throws an ExplainedError. */
export async function runPageOnly(site: Site, options: PublishOptions = {}): Promise<Published> {
  if (site.previous === undefined)
    throw new ExplainedError(
      `Nothing is published in ${site.folder} yet. Publish plans first, or --examples.`,
    );
  if (!options.dryRun) await site.publishPage();
  (options.json ? console.error : console.log)(
    options.dryRun
      ? `This was a dry run, so ${site.folder} was not changed.`
      : `Wrote the page in ${site.folder}. The plans are unchanged.`,
  );
  return end(0, listLive(site, []), options);
}

function listLive({ previous }: Site, reasons: readonly string[]): MarketResult[] {
  const result = reasons.length > 0 ? 'held' : 'unchanged';
  return (previous?.contents.markets ?? [])
    .filter(({ planCount }) => planCount > 0)
    .map(({ state, planYear }) => ({ state, planYear, result, reasons }));
}

function end(code: number, markets: readonly MarketResult[], { json }: PublishOptions): Published {
  if (json) console.log(JSON.stringify({ markets }, null, 2));
  return { code, markets };
}

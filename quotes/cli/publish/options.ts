/** The options and flags that say what `publish` may change in a folder. A "market" is one state and plan year. */

import { UsageError } from '../../../src/commands/command.ts';
import type { Manifest, MarketEntry } from '../../published/format.ts';

export type MarketName = Pick<MarketEntry, 'state' | 'planYear'>;

export interface PublishOptions {
  /** Prints the comparison, and changes nothing. */
  readonly dryRun?: boolean | undefined;
  /** Prints the comparison as JSON, and nothing else to standard output. */
  readonly json?: boolean | undefined;
  /** Publishes a market even if it gets worse, for example by losing an insurer. */
  readonly removeMissing?: boolean | undefined;
  /** The markets to take off the site, even if this run has their plans. Without a year, all years of the state. */
  readonly remove?: readonly { readonly state: string; readonly planYear?: number | undefined }[] | undefined;
  /** Markets of expired plan years. They are removed as with `remove`, but it is no error if the site lacks them. */
  readonly retire?: readonly MarketName[] | undefined;
  /** Published markets whose sources could not be read, and why. They are reported as `held` (not updated). */
  readonly unread?: readonly (MarketName & { readonly reason: string })[] | undefined;
  /**
   * Whether this run has all plans, as when it publishes a store. Published markets that it lacks are then removed, but
   * one with real plans is held unless `removeMissing` is set.
   */
  readonly isEverything?: boolean | undefined;
  /** The day on which the sources were last checked. Without it, the manifest keeps its current value. */
  readonly checked?: Manifest['checked'];
  /**
   * Returns the record of what was fetched. It is saved in the folder, so that the `update` command can repeat the
   * fetch. Without this option, the folder keeps its current record.
   *
   * @param newer the record that another run has written since this one began, if there is one
   */
  readonly toRequest?: (newer: unknown) => Manifest['request'];
}

export const isNamed = (names: PublishOptions['remove'], market: MarketName): boolean =>
  (names ?? []).some(
    ({ state, planYear = market.planYear }) => state === market.state && planYear === market.planYear,
  );

/** The flags that all publishing commands share. */
export const comparisonOptions = {
  'dry-run': { text: 'Only print what would change in each market.' },
  json: { text: 'Print what changes in each market as JSON.' },
  'remove-missing': {
    text: 'Also publish a market that would get worse, such as one that loses an insurer.',
  },
  remove: {
    value: 'MARKET',
    isRepeated: true,
    text: 'Take a state or one of its years off the site, such as TX or TX:2026.',
  },
} as const;

export function toPublishOptions(values: {
  readonly 'dry-run'?: boolean | undefined;
  readonly json?: boolean | undefined;
  readonly 'remove-missing'?: boolean | undefined;
  readonly remove?: readonly string[] | undefined;
}): PublishOptions {
  const remove = (values.remove ?? [])
    .flatMap((list) => list.split(','))
    .map((text) => {
      const [, name, year] = /^\s*([a-z]{2})(?::(20\d\d))?\s*$/i.exec(text) ?? [];
      if (name === undefined)
        throw new UsageError('--remove takes a state or one of its years, such as TX or TX:2026.');
      return { state: name.toUpperCase(), planYear: year === undefined ? undefined : Number(year) };
    });
  return {
    dryRun: values['dry-run'],
    json: values.json,
    removeMissing: values['remove-missing'],
    remove: remove.length > 0 ? remove : undefined,
  };
}

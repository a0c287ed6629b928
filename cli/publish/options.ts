/** What a run may change in a folder, and the flags that say so. */

import type { Manifest, MarketEntry } from '../../insurance/published/format.ts';
import { UsageError } from '../../src/commands/command.ts';

export type MarketName = Pick<MarketEntry, 'state' | 'planYear'>;

export interface PublishOptions {
  /** Prints the comparison, and changes nothing. */
  readonly dryRun?: boolean | undefined;
  /** Prints the comparison as JSON, and nothing else to standard output. */
  readonly json?: boolean | undefined;
  /** Lets a market through that gets worse. */
  readonly removeMissing?: boolean | undefined;
  /** Takes these off the site, even if the edition has them. Without a year, all years of the state. */
  readonly remove?: readonly { readonly state: string; readonly planYear?: number | undefined }[] | undefined;
  /** Years that have run out. They go like those of `remove`, but need not be on the site. */
  readonly retire?: readonly MarketName[] | undefined;
  /** Published markets whose sources could not be read, and why. They are reported as held. */
  readonly unread?: readonly (MarketName & { readonly reason: string })[] | undefined;
  /** The edition is all there is, as a store's is, so the markets that it lacks are to go. */
  readonly isEverything?: boolean | undefined;
  /** For `Manifest.checked`. Without it, the folder keeps the day that it has. */
  readonly checked?: Manifest['checked'];
  /**
   * Returns `Manifest.request`. Without it, the folder keeps the record that it has.
   *
   * @param newer the record that another run has written since this one began, if there is one
   */
  readonly toRequest?: (newer: unknown) => Manifest['request'];
}

export const isNamed = (names: PublishOptions['remove'], market: MarketName): boolean =>
  (names ?? []).some(
    ({ state, planYear = market.planYear }) => state === market.state && planYear === market.planYear,
  );

/** For every command that publishes. */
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

import { existsSync } from 'node:fs';
import { readingOptions } from '../../../cli/import/reading.ts';
import { userPath } from '../../../cli/user-path.ts';
import { chooseInstance } from '../../../local/instance.ts';
import { defineCommand, UsageError } from '../../../src/commands/command.ts';
import { findNow } from '../../../src/lib/days.ts';
import { onInterrupt } from '../../../src/lib/terminal/interrupt.ts';
import { downloadOptions, toDownloadFolder } from '../fetch/options.ts';
import { addressOptions, listDrugSources } from '../fetch/sources.ts';
import { comparisonOptions, toPublishOptions } from '../publish/options.ts';
import { runPageOnly } from '../publish/run-publish.ts';
import { openSite } from '../publish/site.ts';
import { runUpdate } from '../update/run-update.ts';

export const update = defineCommand(
  'update',
  'bring a published folder up to date with CMS',
  {
    usage: '<folder> [options]',
    purpose:
      'Fetches the states and drug lists that fetch --publish put into a folder again, and publishes them together. ' +
      "It adds next year once CMS has the files and this version knows that year's law, keeps last year for renewals, " +
      'and drops older years. A market that cannot be read, or would get worse, stays as it is, so the folder is always ' +
      'safe to upload. Addresses are not remembered; in them, {year} stands for the plan year. The default URLs have ' +
      'not been tested. See quotes/docs/site/update.md.',
    operands: [['<folder>', 'A folder that fetch --publish has written.']],
    options: {
      ...comparisonOptions,
      'page-only': { text: 'Only rewrite the web app and its --site configuration.' },
      site: { value: 'FILE', text: "The web app's name, logo, color and contact, which later runs keep." },
      'confirm-values': { text: 'For this run, also publish values that were flagged as implausible.' },
      'list-outliers': readingOptions['list-outliers'],
      verbose: { text: 'Also print the downloads and checks of markets that do not change.' },
      ...downloadOptions,
      ...addressOptions,
    },
    exitCodes: '1 if a person should look, as the end of the report explains; 130 if interrupted.',
    examples: [
      'update site',
      'update site --dry-run',
      'update site --remove-missing',
      'update site --base-url https://mirror.example.com/{year}',
    ],
  },
  async ({ values, operands: [name, ...others], env }) => {
    if (name === undefined || others.length > 0) throw new UsageError('Name one folder to update.');
    const publishing = toPublishOptions(values);
    if (values['page-only'] && (publishing.remove || publishing.removeMissing))
      throw new UsageError('--page-only changes no plans, so it takes no removals.');
    const ratingAreas = values['rating-areas'] === undefined ? undefined : userPath(values['rating-areas']);
    if (ratingAreas !== undefined && !existsSync(ratingAreas))
      throw new UsageError(`File not found: ${ratingAreas}.`);
    // Finds a mistake in these addresses before the downloads.
    listDrugSources(findNow().getFullYear(), { ...values, drugs: true });
    const signal = onInterrupt();
    const site = await openSite(userPath(name), signal, values.site);
    if (values['page-only']) return (await runPageOnly(site, publishing)).code;
    return await runUpdate(site, {
      folder: toDownloadFolder(values.folder, chooseInstance(env)),
      values,
      confirmValues: values['confirm-values'],
      ratingAreas,
      verbose: values.verbose || values['list-outliers'],
      publishing,
      signal,
    });
  },
);

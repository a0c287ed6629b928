import { join } from 'node:path';
import { chooseInstance } from '../../local/instance.ts';
import { onInterrupt, unlessAborted } from '../../local/interrupt.ts';
import { defaultAccount } from '../../local/issuer/account.ts';
import { isProduction } from '../../local/program.ts';
import { defineCommand, UsageError } from '../../src/commands/command.ts';
import { removeExamples } from '../examples.ts';
import { countPlans } from '../fetch/count-plans.ts';
import { downloadAll } from '../fetch/download-all.ts';
import { addressOptions, listSources, planAttributes } from '../fetch/sources.ts';
import { runImport, waitOption } from '../import/run-import.ts';
import { readStates } from '../import/states.ts';
import { userPath } from '../user-path.ts';
import { apiOptions, openApi } from './api-options.ts';

export const fetchPlans = defineCommand(
  'fetch',
  'download and import the plans of HealthCare.gov',
  {
    usage: '<year> [--state STATE] [options]',
    purpose:
      'Downloads the CMS Public Use Files for a plan year, removes the example plans, and imports the real ones. It ' +
      'ends as soon as quotes include them; search may need a few more minutes. Run it again to resume or to get ' +
      'corrections: it downloads only the files that changed and updates the stored plans. It honors HTTPS_PROXY ' +
      'and NO_PROXY. The default URLs have not been tested.',
    operands: [['<year>', 'The plan year.']],
    options: {
      state: { value: 'STATE', text: 'Import only these states, such as TX or TX,OK. Default: all.' },
      folder: { value: 'FOLDER', text: 'Keep the files in FOLDER/<year>. Default: in the download cache.' },
      org: { value: 'ORG', text: 'Organization of the plans. Default: from the token.' },
      'dry-run': { text: 'Download, but only print which plans would be created and changed.' },
      overwrite: { text: 'Also update plans that someone else has changed.' },
      'remove-missing': { text: 'Remove services and rates that the files no longer have.' },
      'confirm-values': { text: 'Also store values that were flagged as implausible.' },
      wait: waitOption,
      ...addressOptions,
      ...apiOptions,
    },
    exitCodes:
      '1 if a required download failed, anything was not imported, or --wait gave up; 130 if interrupted.',
    examples: [
      'fetch 2027 --state TX',
      'fetch 2027',
      'fetch 2027 --base-url https://mirror.example.com/2027',
    ],
  },
  async ({ values, operands, env }) => {
    const year = readYear(operands);
    const states = readStates(values.state);
    const sources = listSources(year, values);
    const instance = chooseInstance(env);
    const api = openApi(values, instance, env);
    // Fails before the downloads if Planbase is not running.
    await api.newToken();
    const signal = onInterrupt();

    const { org, url, 'dry-run': dryRun } = values;
    const top = userPath(values.folder ?? join(instance.cacheFolder, 'public-files'));
    const folder = join(top, String(year));
    const byHand = [
      dryRun ? '--dry-run' : '--replace',
      ...(states ? ['--state', [...states].join()] : []),
      ...(org ? ['--org', org] : []),
      ...(url ? ['--url', url] : []),
      ...(values.token ? ['--token', 'TOKEN'] : []),
    ];
    const paths = await downloadAll(sources, folder, byHand, signal);
    const counts = await unlessAborted(signal, countPlans(join(folder, planAttributes), year, states));
    const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
    const covered = [...counts.keys()].sort();

    const mayHaveExamples = !isProduction && (org === undefined || org === defaultAccount.org);
    if (mayHaveExamples && !dryRun)
      await removeExamples({ instance, apiUrl: api.url, token: await api.newToken(), print: console.error });
    console.error(
      `Reading the ${year} plans for ${covered.join(', ')} (${total.toLocaleString('en-US')} including variants) …`,
    );
    const options = {
      instance,
      api,
      signal,
      states,
      org,
      dryRun,
      replace: true,
      overwrite: values.overwrite,
      removeMissing: values['remove-missing'],
      confirmValues: values['confirm-values'],
    };
    return await runImport(paths, options, values.wait ? 'search' : 'quotes');
  },
);

function readYear([year = '', ...others]: readonly string[]): number {
  if (!/^20\d\d$/.test(year) || others.length > 0)
    throw new UsageError('Give one plan year, such as 2027. To choose a state, add --state TX.');
  return Number(year);
}

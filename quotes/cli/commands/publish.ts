import { once } from 'node:events';
import { apiOptions, openApi } from '../../../cli/commands/api-options.ts';
import { offerEncodings } from '../../../cli/encoding.ts';
import { readingOptions, toPaths, toReading } from '../../../cli/import/reading.ts';
import { findOrg } from '../../../cli/sign-in/me.ts';
import { userPath } from '../../../cli/user-path.ts';
import { chooseInstance } from '../../../local/instance.ts';
import { defaultAccount } from '../../../local/issuer/account.ts';
import { defineCommand, UsageError } from '../../../src/commands/command.ts';
import { toReason } from '../../../src/lib/error-reason.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { onInterrupt } from '../../../src/lib/terminal/interrupt.ts';
import { checkOrg } from '../../../src/routes/generated/validators.js';
import { readWithDrugs } from '../drugs/drug-files.ts';
import { toDrugTarget } from '../publish/drug-target.ts';
import { Edition } from '../publish/edition.ts';
import { addExamples } from '../publish/from-examples.ts';
import { addFiles } from '../publish/from-files.ts';
import { addStore } from '../publish/from-store.ts';
import { comparisonOptions, toPublishOptions } from '../publish/options.ts';
import { runPageOnly, runPublish } from '../publish/run-publish.ts';
import { defaultPort, serveFolder, serveOnUsualPort } from '../publish/serve.ts';
import { openSite } from '../publish/site.ts';

export const publish = defineCommand(
  'publish',
  'write plans and the plan finder as static files',
  {
    usage: '<folder> [file…] [options]',
    purpose:
      'Writes a folder that any static host can serve. It has the plan finder, and the data for the quote command and ' +
      'the planbase-quotes package. With files, it needs no server: it reads what import reads, replaces their states ' +
      'and years, and keeps the others. Without files, it replaces everything with the current plans of a running ' +
      'Planbase. A market that would get worse is held: it stays as it was, and the others go ahead. After any run, ' +
      'even an interrupted one, the folder is safe to upload.',
    operands: [
      ['<folder>', 'A new folder, or one that was published before.'],
      [
        '[file…]',
        'A file with plans, tables that belong together, drug lists, RxTerms, or - for standard input.',
      ],
    ],
    options: {
      examples: { text: 'Publish the fictional market.' },
      serve: { text: 'Then show the site on this machine, until you press Ctrl-C.' },
      port: { value: 'PORT', text: `Port for --serve. Default: ${defaultPort}.` },
      'page-only': { text: 'Only rewrite the web app and its --site configuration.' },
      site: {
        value: 'FILE',
        text: "JSON file with the web app's name, logo, color, contact and views, which later runs keep. See quotes/docs/site/finder.md.",
      },
      org: {
        value: 'ORG',
        text: 'Organization of the plans. Default: example.com; without files, from the token.',
      },
      ...comparisonOptions,
      ...readingOptions,
      ...apiOptions,
    },
    exitCodes:
      '1 if a market was held, anything else was not published, or plans differ from the landscape file; 130 if interrupted.',
    examples: [
      'publish site --examples --serve',
      'publish site puf/*.csv --state TX',
      'publish site --dry-run',
      'publish site --page-only --site site.json',
      'publish site --remove TX:2026',
    ],
  },
  async ({ values, operands: [name, ...files], env }) => {
    if (name === undefined) throw new UsageError('Name the folder to write.');
    if (values.examples && files.length > 0) throw new UsageError('Give files or --examples, not both.');
    const unused = Object.keys(readingOptions).find(
      (option) => values[option as keyof typeof readingOptions],
    );
    if (files.length === 0 && unused !== undefined)
      throw new UsageError(`--${unused} applies only to files.`);
    const [fault] = values.org === undefined ? [] : checkOrg(values.org);
    if (fault !== undefined) throw new UsageError(`--org ${fault.detail}.`);
    const changes = toPublishOptions(values);
    const namesStore = values.url !== undefined || values.token !== undefined;
    const hasFiles = files.length > 0 || values.examples;
    if (values['page-only'] && (hasFiles || namesStore || changes.remove || changes.removeMissing))
      throw new UsageError(
        '--page-only changes no plans, so it takes no files, server, --examples or removals.',
      );
    if (values.serve && changes.dryRun) throw new UsageError('Give --serve or --dry-run, not both.');
    const port = readPort(values);
    const signal = onInterrupt();
    const site = await openSite(userPath(name), signal, values.site);

    let code: number;
    if (values['page-only']) ({ code } = await runPageOnly(site, changes));
    else if (changes.remove !== undefined && !hasFiles && !namesStore) {
      const edition = new Edition(values.org ?? site.previous?.manifest.org ?? defaultAccount.org);
      ({ code } = await runPublish(site, edition, changes));
    } else if (hasFiles) {
      const edition = new Edition(values.org ?? defaultAccount.org);
      if (values.examples) addExamples(edition);
      const options = { ...toReading(values), signal, markets: site.previous?.contents.markets ?? [] };
      const reading = values.examples
        ? 0
        : await readWithDrugs(
            toPaths(files),
            options,
            async () => toDrugTarget(edition, site.previous),
            (paths) => addFiles(edition, paths, options).catch(offerEncodings),
          );
      code = Math.max(reading, (await runPublish(site, edition, changes)).code);
    } else {
      const api = openApi(values, chooseInstance(env), env);
      await api.newToken().catch((cause) => {
        throw new ExplainedError(
          `${toReason(cause)} To publish without a server, name files or add --examples. To change only the web app, add --page-only.`,
          {
            cause,
          },
        );
      });
      const edition = new Edition(values.org ?? (await findOrg(api, signal)));
      await addStore(edition, api, signal);
      code = (await runPublish(site, edition, { ...changes, isEverything: true })).code;
    }
    if (!values.serve || !site.isPublished()) return code;
    using server = port === undefined ? serveOnUsualPort(site.folder) : serveFolder(site.folder, port);
    (changes.json ? console.error : console.log)(
      `The plan finder is at ${server.url}. Press Ctrl-C to stop.`,
    );
    if (!signal.aborted) await once(signal, 'abort');
    return code;
  },
);

function readPort({ port, serve }: { port: string | undefined; serve: boolean }): number | undefined {
  if (port === undefined) return undefined;
  if (!serve) throw new UsageError('--port applies only to --serve.');
  if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535)
    throw new UsageError('--port must be a whole number up to 65535.');
  return Number(port);
}

import { chooseInstance } from '../../local/instance.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { onInterrupt } from '../../src/lib/terminal/interrupt.ts';
import { findOrgAnyway } from '../sign-in/me.ts';
import { verifyInstallation } from '../verify/verify-installation.ts';
import { apiOptions, openApi } from './api-options.ts';

export const verify = defineCommand(
  'verify',
  'prove that an installation works',
  {
    purpose:
      'Writes the sample plan under new IDs, finds it with the eight queries, changes it, reads its history, and ' +
      'deletes it. Names the step that fails, and warns if the write did not go through the queue. It changes no ' +
      'other plan, but its three revisions stay in the history and appear in the feed.',
    options: {
      org: { value: 'ORG', text: "The plan's organization. Default: the one in the token." },
      ...apiOptions,
    },
    exitCodes: '1 if a step failed, 130 if interrupted.',
    examples: ['verify', 'verify --url https://plans.example.com --token "$TOKEN"'],
  },
  async ({ values, env }) => {
    const api = openApi(values, chooseInstance(env), env);
    const { url } = api;
    await api.newToken().catch((cause) => {
      if (!(cause instanceof ExplainedError)) throw cause;
      throw new ExplainedError(`The step "get a token" failed. ${cause.message}`, { cause });
    });
    const warnings: string[] = [];
    const hits = await verifyInstallation({
      api,
      // If the API fails, the steps say more about why.
      org: values.org ?? (await findOrgAnyway(api)),
      print: console.log,
      warn: (text) => warnings.push(text),
      signal: onInterrupt(),
    });
    const verdict =
      warnings.length === 0 ? `Planbase works at ${url}.` : `Every step passed at ${url}, with a warning.`;
    console.log(`\n${hits}\n\n${verdict}`);
    for (const text of warnings) console.error(text);
    return 0;
  },
);

import { chooseInstance } from '../../local/instance.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { withFiles } from '../../src/config/files.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { onInterrupt } from '../../src/lib/terminal/interrupt.ts';
import { loadExamples } from '../up/load-examples.ts';
import { apiOptions, openApi } from './api-options.ts';

export const examples = defineCommand(
  'examples',
  'load the example plans',
  {
    purpose:
      'Writes the sample plan of the eight queries, for the organization example.com. Quotes add a fictional market. ' +
      'It refuses a store that has any other plans. To send the queries, run console --examples.',
    options: { token: apiOptions.token },
    examples: ['examples'],
  },
  async ({ values, env: given }) => {
    const mistakes: string[] = [];
    const env = withFiles(given, new Set(['REDIS_URL']), mistakes);
    if (mistakes.length > 0) throw new ExplainedError(`${mistakes.join('. ')}.`);
    const instance = chooseInstance(env);
    const token = await openApi(values, instance, env).newToken();
    if (await loadExamples({ instance, env, token, print: console.log, signal: onInterrupt() })) return 0;
    throw new ExplainedError('The store already has plans of your own, so no examples were written.');
  },
);

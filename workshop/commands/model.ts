import { join } from 'node:path';
import type { Command } from '../../src/commands/command.ts';

/** Passes its options to workshop/model/main.ts, which runs in a separate process. */
export const model: Command = {
  name: 'model',
  summary: 'check the model of the write protocol',
  content: {
    purpose:
      'Checks every interleaving of the write protocol in small scenarios, and prints the shortest trace to an error, ' +
      'if any. Without options, checks all scenarios. See workshop/model/README.md.',
    usage: '[--list] [--scenario NAME] [--BOUND N …] [--without RULE]',
    options: {
      list: { text: 'List the scenarios, the bounds with their defaults, and the rules.' },
      tables: { text: 'Print the size of each scenario, and the fault that occurs without each rule.' },
      scenario: { value: 'NAME', text: 'Check only this scenario.' },
      commits: { value: 'N', text: 'Maximum number of commits. For other bounds see --list.' },
      without: { value: 'RULE', text: 'Disable this rule of the protocol. Can be repeated.' },
      'max-states': { value: 'N', text: 'Stop after this number of states.' },
    },
    exitCodes: '1 if the protocol fails, 2 for invalid options.',
    examples: ['model --list', 'model --scenario rebuild --commits 3', 'model --without epochAtMark'],
  },
  async run(args) {
    const program = join(import.meta.dir, '../model/main.ts');
    const child = Bun.spawn([process.execPath, program, ...args], {
      stdio: ['inherit', 'inherit', 'inherit'],
    });
    return await child.exited;
  },
};

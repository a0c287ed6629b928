import { tryConnect } from '../../local/control.ts';
import { endpointVariables, toEndpoints } from '../../local/endpoints.ts';
import { chooseInstance } from '../../local/instance.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { program } from '../../src/lib/terminal/program.ts';

export const env = defineCommand(
  'env',
  'print the addresses as KEY=value',
  {
    purpose:
      'Prints the addresses of the engines and the API as KEY=value lines. If no instance is running, prints ' +
      `those that ${program} up would use.`,
    examples: ['env'],
  },
  async ({ env }) => {
    const instance = chooseInstance(env);
    const control = await tryConnect(instance.name);
    const variables = control?.env ?? endpointVariables(toEndpoints(instance, env));
    control?.close();
    for (const [key, value] of Object.entries(variables)) console.log(`${key}=${value}`);
    return 0;
  },
);

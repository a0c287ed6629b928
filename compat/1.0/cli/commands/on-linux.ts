import { openToEngines } from '../../../../local/instance.ts';
import type { Commands } from '../../../../src/commands/command.ts';
import { ExplainedError } from '../../../../src/lib/explained-error.ts';
import { hasServers } from '../../../../src/lib/terminal/program.ts';

/** Marks commands that install, start or control servers on this machine. Their help works everywhere. */
export function onLinux(commands: Commands): Commands {
  const entries = Object.entries(commands).map(([name, load]): [string, Commands[string]] => [
    name,
    async () => {
      const command = await load();
      return {
        ...command,
        async run(args, env) {
          requireLinux(name);
          openToEngines();
          return await command.run(args, env);
        },
      };
    },
  ]);
  return Object.fromEntries(entries);
}

export function requireLinux(command: string): void {
  if (hasServers) return;
  throw new ExplainedError(
    `${command} needs Linux, because Planbase's servers run only there. ` +
      'On this system, you can publish a folder and quote from it: see docs/site/publish.md.',
  );
}

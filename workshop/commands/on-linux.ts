import { openToEngines } from '../../local/instance.ts';
import type { Commands } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { hasServers } from '../../src/lib/terminal/program.ts';

/** Marks commands that install, start or control servers on this machine. Their help works everywhere. */
export function onLinux(commands: Commands): Commands {
  const entries = Object.entries(commands).map(([name, load]): [string, Commands[string]] => [
    name,
    async () => {
      const command = await load();
      return {
        ...command,
        async run(args, env) {
          if (!hasServers)
            throw new ExplainedError(
              `${name} needs Linux, because it measures and controls processes through /proc.`,
            );
          openToEngines();
          return await command.run(args, env);
        },
      };
    },
  ]);
  return Object.fromEntries(entries);
}

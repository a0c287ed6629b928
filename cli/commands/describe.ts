import { listCommands } from './all.ts';

/**
 * Describes all commands for programs, as `./dev help --json` prints it. `options` are names without `--`; all commands
 * also have `--help`.
 */
export async function describeCommands() {
  return await Promise.all(
    (await listCommands()).map(async ({ name, summary, usage, help }) => {
      const options = [...(await help()).matchAll(/^ {2}--([a-z][a-z-]*)/gm)].map(
        ([, option = '']) => option,
      );
      return { name, summary, usage, options: options.filter((option) => option !== 'help').sort() };
    }),
  );
}

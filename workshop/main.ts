/** `./dev`: the program `planbase`, with the commands for developers. */

import { runCli } from '../cli/run.ts';
import { devCommands } from './commands/all.ts';

await runCli(devCommands);

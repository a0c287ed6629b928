/** The program `planbase`, of the npm package and of docs/production.md. */

import { userCommands } from './commands/all.ts';
import { runCli } from './run.ts';

await runCli(userCommands);

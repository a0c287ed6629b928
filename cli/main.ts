/** The program `planbase`, of the npm package and of docs/operate/systemd.md. */

import { userCommands } from './commands/all.ts';
import { runCli } from './run.ts';

await runCli(userCommands);

import type { Command } from '../../cli/commands/command.ts';
import { bench } from './bench.ts';
import { chaos } from './chaos.ts';
import { load } from './load.ts';
import { model } from './model.ts';
import { test } from './test.ts';

/** The commands of ./dev that the npm package lacks, in the order of the help. */
export const developerCommands: readonly Command[] = [test, bench, load, chaos, model];

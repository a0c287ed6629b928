import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Instance, makeFolder } from '../local/instance.ts';
import type { Print } from '../src/lib/terminal/print.ts';

/** Returns the folder for reports and logs, which `down --purge` keeps. */
export function reportFolder({ top }: Instance): string {
  const folder = join(top, 'reports');
  makeFolder(top);
  makeFolder(folder);
  return folder;
}

/** Returns the folder for what failed browser tests showed. Their next run empties it. */
export const screenshotFolder = (instance: Instance): string => join(reportFolder(instance), 'screenshots');

/** Moves the logs of a stopped instance to the reports, replacing earlier logs. */
export function keepLogs(instance: Instance, print: Print): void {
  if (!existsSync(instance.logFolder)) return;
  const kept = join(reportFolder(instance), 'logs');
  rmSync(kept, { recursive: true, force: true });
  renameSync(instance.logFolder, kept);
  print(`The logs of the ${instance.name} instance are in ${kept}`);
}

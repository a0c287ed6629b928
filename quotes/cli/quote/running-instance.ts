import { existsSync } from 'node:fs';
import { readComposeParts } from '../../../local/compose/status.ts';
import { tryConnect } from '../../../local/control.ts';
import { readEngineKind } from '../../../local/engines/engine-kind.ts';
import type { Instance } from '../../../local/instance.ts';

/** Whether the instance runs, under its supervisor or in Compose. */
export async function isRunning(instance: Instance): Promise<boolean> {
  const control = await tryConnect(instance.name);
  control?.close();
  return (control ?? (await readComposeParts(instance))) !== undefined;
}

/** Whether the instance was started since its data was last deleted. One with external engines leaves only logs. */
export const hasRun = (instance: Instance): boolean =>
  readEngineKind(instance) !== undefined || existsSync(instance.logFolder);

import { readComposeParts } from './compose/status.ts';
import { tryConnect } from './control.ts';
import type { Instance } from './instance.ts';

/** Whether the instance runs, under its supervisor or in Compose. */
export async function isRunning(instance: Instance): Promise<boolean> {
  const control = await tryConnect(instance.name);
  control?.close();
  return (control ?? (await readComposeParts(instance))) !== undefined;
}

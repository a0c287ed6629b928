/** The messages of a task on standard error, which a command can hold back until it knows whether they matter. */
import { AsyncLocalStorage } from 'node:async_hooks';

const held = new AsyncLocalStorage<string[]>();

export const areDetailsHeld = (): boolean => held.getStore() !== undefined;

export function sayDetail(text: string): void {
  const lines = held.getStore();
  if (lines === undefined) process.stderr.write(`${text}\n`);
  else lines.push(text);
}

/** Prints the details of `work` at its end, unless it returns that they are of no interest. */
export async function withHeldDetails(work: () => Promise<'print' | 'drop'>): Promise<void> {
  const lines: string[] = [];
  let outcome = 'print';
  try {
    outcome = await held.run(lines, work);
  } finally {
    if (outcome === 'print') for (const line of lines) sayDetail(line);
  }
}

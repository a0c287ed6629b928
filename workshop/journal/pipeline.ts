import { type Api, read } from '../../local/api.ts';
import type { Print } from '../../src/lib/terminal/print.ts';

/** The part of `GET /v1/pipeline` that the chaos and load tests use. */
interface Pipeline {
  /** RFC 3339; these times sort as text. */
  readonly observedAt: string;
  readonly search: { readonly pending: number; readonly failed: number };
  readonly history: { readonly pending: number; readonly failed: number };
  readonly deadLetters: { readonly stored: number };
  readonly broker?: { readonly deadLetters: number; readonly observedAt: string };
}

const everyMs = 100;
const printEveryMs = 5_000;

/** @param admin has a token with the scope `plans:admin` */
export async function readPipeline(admin: Api): Promise<Pipeline> {
  const answer = await read(admin, '/v1/pipeline', { withinMs: 5_000 });
  // `Pipeline` in the contract.
  return JSON.parse(answer?.text ?? '') as Pipeline;
}

/** Waits until both projections have every write, and prints the progress. Resolves with false after `withinMs`. */
export async function untilIdle(admin: Api, withinMs: number, print: Print): Promise<boolean> {
  const endsMs = performance.now() + withinMs;
  let printedMs = performance.now();
  while (performance.now() < endsMs) {
    const pipeline = await readPipeline(admin).catch(() => undefined);
    if (pipeline !== undefined) {
      const { search, history } = pipeline;
      if (search.pending + history.pending === 0) return true;
      if (performance.now() > printedMs + printEveryMs) {
        printedMs = performance.now();
        print(`  pending: search ${search.pending}, history ${history.pending}`);
      }
    }
    await Bun.sleep(everyMs);
  }
  return false;
}

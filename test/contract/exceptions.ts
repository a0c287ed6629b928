/** Reads the one list of breaks with the last release. The list's own comment explains its entries. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { YAML } from 'bun';

export const exceptionsPath = join(import.meta.dir, '../../contracts/released/exceptions.yaml');

/** The items of each list that an entry can have. */
interface Items {
  readonly names: string;
  readonly contract: string;
  readonly declarations: string;
  readonly answers: Readonly<Record<string, string>>;
  readonly examples: { readonly page: string; readonly replace: string; readonly with: string };
}

type Entry = { readonly step?: string; readonly neverShown?: string } & {
  readonly [Kind in keyof Items]?: readonly Items[Kind][];
};

export const entries: readonly Entry[] = YAML.parse(readFileSync(exceptionsPath, 'utf8')) ?? [];

/** Returns the exceptions of one kind, from all entries. */
export const listExceptions = <Kind extends keyof Items>(kind: Kind): Items[Kind][] =>
  entries.flatMap((entry) => entry[kind] ?? []);

/** Returns the breaks that no exception explains, and the exceptions that explain no break. Both should be empty. */
export function matchExceptions<Break, Exception>(
  breaks: readonly Break[],
  exceptions: readonly Exception[],
  explains: (exception: Exception, found: Break) => boolean = Object.is,
): { unexplained: Break[]; stale: Exception[] } {
  return {
    unexplained: breaks.filter((found) => !exceptions.some((exception) => explains(exception, found))),
    stale: exceptions.filter((exception) => !breaks.some((found) => explains(exception, found))),
  };
}

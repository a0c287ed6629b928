/**
 * What a broker enters for an employer. It outlasts a reload in the storage of this tab. A census with Social Security numbers is never
 * stored, and a large one does not fit. The browser then asks before the page is left.
 */
import type { Correction } from '../../../../files/columns/corrections.ts';
import { toAccountStorageName } from '../../../../web/session.ts';
import { toStorageName } from '../../../../web/site.ts';
import type { Terms } from '../../../people-files/census/terms.ts';
import { type Source, toSource } from '../spreadsheet/source.ts';

export interface Share {
  readonly number: string;
  readonly unit: string;
}

/** As typed. */
export interface Inputs {
  readonly source?: Source;
  readonly kind: Terms['kind'];
  readonly effectiveDate: string;
  readonly allowance: string;
  readonly place: string;
  readonly county: string;
  readonly employee: Share;
  readonly dependents: Share;
}

/** What a broker has entered for one employer. */
export interface Entered {
  readonly inputs: Inputs;
  /** The IDs of the plans for the proposal, without their year, once the broker has chosen. */
  readonly proposed?: readonly string[] | undefined;
  readonly employer: string;
}

interface TabCopy extends Entered {
  readonly isQuoted: boolean;
  readonly census?: {
    readonly name: string;
    /** A character for each byte. */
    readonly bytes: string;
    readonly corrections: readonly Correction[];
    readonly encoding: Source['encoding'];
  };
}

const name = toAccountStorageName(toStorageName('census'));

/** Browsers allow about 5 MB, which the tab's client list also needs. */
const maxBytes = 1_000_000;

let isAtRisk = false;
addEventListener('beforeunload', (event) => {
  if (isAtRisk) event.preventDefault();
});

const contents = new WeakMap<File, string>();

/** Reads the file beforehand, so that `writeTabCopy` need not wait. */
export async function allowInTabCopy(file: File): Promise<void> {
  if (file.size > maxBytes || contents.has(file)) return;
  const bytes = new Uint8Array(await file.arrayBuffer());
  contents.set(file, Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

export function writeTabCopy(
  { inputs: { source, ...inputs }, proposed, employer }: Entered,
  isQuoted: boolean,
): void {
  const bytes = source && contents.get(source.file);
  const census = source &&
    bytes && { name: source.file.name, bytes, corrections: source.corrections, encoding: source.encoding };
  isAtRisk = source !== undefined && !census;
  try {
    sessionStorage.setItem(
      name,
      JSON.stringify({ inputs, proposed, employer, isQuoted, ...(census && { census }) } satisfies TabCopy),
    );
  } catch {
    isAtRisk = source !== undefined;
  }
}

export function readTabCopy(): (Entered & { readonly isQuoted: boolean }) | undefined {
  try {
    const json = sessionStorage.getItem(name);
    if (json === null) return undefined;
    const { census, inputs, ...rest }: TabCopy = JSON.parse(json);
    if (census === undefined) return { ...rest, inputs, isQuoted: false };
    const file = new File(
      [Uint8Array.from(census.bytes, (character) => character.charCodeAt(0))],
      census.name,
    );
    contents.set(file, census.bytes);
    return { ...rest, inputs: { ...inputs, source: toSource(file, census.corrections, census.encoding) } };
  } catch {
    // The browser denies its storage.
    return undefined;
  }
}

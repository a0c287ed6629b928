import type { Environment } from '../../local/instance.ts';
import type { TokenRequest } from '../../local/token.ts';
import type { Names } from '../../src/names.ts';
import type { Findings, Pair } from './harness/turns.ts';

/** What a benchmark gets: a new instance, started only for it. */
export interface Place {
  /** The checkout whose code writes the store, and the store's names. See `harness/sides.ts` for another commit's. */
  readonly root: string;
  readonly names: Names;
  readonly apiUrl: string;
  readonly redisUrl: string;
  /** The URL of one node. */
  readonly elasticsearchUrl: string;
  /** A token that may read and write plans of example.com. */
  readonly token: string;
  /** Addresses of the instance, as environment variables of Planbase's processes. */
  readonly env: Readonly<Record<string, string>>;
  /** The environment in which `./dev` works on the instance. */
  readonly devEnv: Environment;
  /** Gets a token of the instance's issuer. */
  fetchToken(request: TokenRequest): Promise<string>;
  readonly logFolder: string;
  /** All processes of the instance except the issuer; Planbase's own come first. */
  readonly processes: readonly NamedProcess[];
  /** The options of the command. */
  readonly slices: number;
  readonly turns: number;
  /** Whatever the benchmark starts, it stops with this. */
  readonly started: AsyncDisposableStack;
}

export interface NamedProcess {
  readonly name: string;
  readonly pid: number;
}

export interface Bench {
  readonly name: string;
  /** What it measures, for `--help`. */
  readonly about: string;
  /** About how long it takes on two cores, if that is several minutes. */
  readonly minutes?: number;
  /** The parts of `./dev up` that it needs. Default: all. */
  readonly parts?: readonly string[];
  /** Whether the command `./dev up` starts the instance, with its example plans. Otherwise it is empty. */
  readonly usesDevUp?: true;
  /** Returns the report. */
  run(place: Place): Promise<string>;
  /** Takes turns between the folders of this checkout and another commit. Missing if the benchmark can't. */
  compare?(place: Place, roots: Pair<string>): Promise<Findings>;
}

export type LonePlace = Pick<Place, 'devEnv' | 'started' | 'slices' | 'turns'>;

/** A benchmark that needs no instance. */
export interface LoneBench extends Pick<Bench, 'name' | 'about' | 'minutes'> {
  runAlone(place: LonePlace): Promise<string>;
  compare?(place: LonePlace, roots: Pair<string>): Promise<Findings>;
}

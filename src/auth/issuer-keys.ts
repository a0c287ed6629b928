import { createLocalJWKSet, errors, type JSONWebKeySet, type JWTVerifyGetKey } from 'jose';
import { toReason } from '../lib/error-reason.ts';
import { describeRefusedTls, isRefusingStatus } from '../lib/http-refusal.ts';
import type { Logger } from '../lib/log.ts';

/** The issuer, and how long its keys are used. */
export interface IssuerKeysSettings {
  readonly issuer: string;
  /** The setting that names this issuer, for error messages. Default: `AUTH_ISSUER`. */
  readonly setting?: string | undefined;
  /** Older keys are fetched again in the background. */
  readonly refreshMs: number;
  /** Maximum age of keys while the issuer is unreachable. */
  readonly keepMs: number;
}

/** Tokens cannot be verified: the issuer is unreachable, or its keys are unusable. */
export class KeysUnavailableError extends Error {
  override readonly name = 'KeysUnavailableError';
}

/** The issuer's address answers, but not as this issuer would. */
class WrongIssuerError extends Error {
  override readonly name = 'WrongIssuerError';
}

interface KeySet {
  readonly find: JWTVerifyGetKey;
  /** Each key of the set, serialized. */
  readonly ids: ReadonlySet<string>;
  /** On the clock of `performance.now()`. */
  readonly fetchedMs: number;
}

/** After a fetch has failed to find a token's unknown key, unknown keys cause no further fetch for this long. */
const cooldownMs = 5_000;
/** Time until the next background attempt if the issuer fails. */
const retryMs = 10_000;
/** For this long after a failed fetch, a request that would need another fetch gets the same error instead. */
const minRetryMs = 1_000;

/**
 * The signing keys that the issuer publishes.
 *
 *   empty ── fetched ──► fresh ── older than refreshMs ──► stale ── older than keepMs ──► empty
 *                          ▲                                 │
 *                          └───────────── fetched ◄──────────┘
 *
 * Stale keys are still used, and fetched again in the background, so the API works for hours without the issuer.
 * Requests wait for a fetch only if there are no keys, or if their token has an unknown key. Keys are kept in memory
 * only, so a process that starts while the issuer is unreachable has none.
 */
export class IssuerKeys {
  /** Called when the issuer has removed a key: tokens that were verified with it are no longer valid. */
  onKeyRemoved: () => void = () => {};
  readonly #settings: IssuerKeysSettings;
  readonly #logger: Logger;
  #keys: KeySet | undefined;
  #fetching: Promise<KeySet> | undefined;
  /** The timer of the next background fetch. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Time of the last fetch for an unknown key that did not find it. */
  #missedMs = Number.NEGATIVE_INFINITY;
  #failure: { readonly error: KeysUnavailableError; readonly atMs: number } | undefined;

  constructor(settings: IssuerKeysSettings, logger: Logger) {
    this.#settings = settings;
    this.#logger = logger;
  }

  /** Age of the keys in milliseconds; undefined before the first fetch. */
  get ageMs(): number | undefined {
    return this.#keys && performance.now() - this.#keys.fetchedMs;
  }

  /**
   * Returns the key for a token's header.
   *
   * @throws {KeysUnavailableError} if there are no keys, or the key is unknown, and the issuer is unreachable
   * @throws {errors.JOSEError} if the issuer has no such key, or several
   */
  readonly find: JWTVerifyGetKey = async (header, token) => {
    try {
      return await findIn(await this.#current(), header, token);
    } catch (error) {
      const isCoolingDown = performance.now() - this.#missedMs < cooldownMs;
      if (!(error instanceof errors.JWKSNoMatchingKey) || isCoolingDown) throw error;
    }
    // The key is unknown. Fetch the keys again, because an issuer may sign with a new key as soon as it publishes it.
    const fetched = await this.#fetch();
    try {
      return await findIn(fetched, header, token);
    } catch (error) {
      this.#missedMs = performance.now();
      throw error;
    }
  };

  /**
   * Fetches the keys. Returns a description of a failure that only an operator can fix, or undefined on success.
   * Rejects in an outage.
   */
  async findRefusal(): Promise<string | undefined> {
    try {
      const keys = await fetchKeys(this.#settings.issuer);
      if (keys.ids.size === 0) throw new WrongIssuerError(noKeys);
      this.#replace(keys);
      return undefined;
    } catch (error) {
      const refusal = describeRefusal(error, this.#settings.setting ?? 'AUTH_ISSUER');
      if (refusal === undefined) throw error;
      return refusal;
    }
  }

  async #current(): Promise<KeySet> {
    const { ageMs = Number.POSITIVE_INFINITY } = this;
    return this.#keys !== undefined && ageMs <= this.#settings.keepMs ? this.#keys : await this.#fetch();
  }

  async #fetch(): Promise<KeySet> {
    const nowMs = performance.now();
    if (this.#failure !== undefined && nowMs - this.#failure.atMs < minRetryMs) throw this.#failure.error;
    this.#fetching ??= fetchKeys(this.#settings.issuer)
      .then(
        (keys) => this.#replace(keys),
        (cause) => this.#fail(cause),
      )
      .finally(() => {
        this.#fetching = undefined;
      });
    return await this.#fetching;
  }

  /** Fetches the keys in the background, after this time. */
  #fetchIn(ms: number): void {
    clearTimeout(this.#timer);
    // A failure is logged, and the current keys stay in use.
    this.#timer = setTimeout(() => this.#fetch().catch(() => {}), ms);
    this.#timer.unref();
  }

  #replace(keys: KeySet): KeySet {
    const before = this.#keys;
    this.#keys = keys;
    this.#failure = undefined;
    this.#fetchIn(this.#settings.refreshMs);
    if (before !== undefined && !before.ids.isSubsetOf(keys.ids)) {
      this.#logger.info('issuer removed a key, forgetting verified tokens');
      this.onKeyRemoved();
    }
    return keys;
  }

  #fail(cause: unknown): never {
    const error = new KeysUnavailableError("the issuer's keys are unavailable", { cause });
    this.#failure = { error, atMs: performance.now() };
    this.#fetchIn(retryMs);
    const reason = toReason(cause);
    this.#logger.warn({ reason, ageMs: this.ageMs }, 'issuer keys not fetched, retrying');
    throw error;
  }
}

/**
 * Finds a token's key in a key set. If the key cannot be imported, the issuer is at fault and not the token, so this
 * throws `KeysUnavailableError`.
 */
async function findIn({ find }: KeySet, ...[header, token]: Parameters<JWTVerifyGetKey>) {
  try {
    return await find(header, token);
  } catch (error) {
    if (tokenErrors.some((kind) => error instanceof kind)) throw error;
    throw new KeysUnavailableError('a key of the issuer is unusable', { cause: error });
  }
}

const tokenErrors = [errors.JWKSNoMatchingKey, errors.JWKSMultipleMatchingKeys, errors.JOSENotSupported];

const noKeys = 'The identity provider publishes no keys';

function describeRefusal(error: unknown, setting: string): string | undefined {
  const advice = `Check ${setting}.`;
  if (error instanceof WrongIssuerError) return `${error.message}. ${advice}`;
  if (error instanceof errors.JWKSInvalid) return `${noKeys}. ${advice}`;
  if (error instanceof SyntaxError) return `The identity provider's answer is not JSON. ${advice}`;
  // ENOTFOUND means a wrong host name. An outage of DNS has the code EAI_AGAIN instead.
  if (error instanceof Error && 'code' in error && error.code === 'ENOTFOUND')
    return `The identity provider's host name does not exist. ${advice}`;
  return describeRefusedTls(error, 'The identity provider', setting);
}

async function fetchKeys(issuer: string): Promise<KeySet> {
  const sentMs = performance.now();
  const { jwks_uri } = await discover(issuer);
  const url = typeof jwks_uri === 'string' ? URL.parse(jwks_uri) : null;
  if (url === null) throw new WrongIssuerError(noKeys);
  if (issuer.startsWith('https:') && url.protocol !== 'https:')
    throw new WrongIssuerError("The identity provider's keys are not served over https");
  // createLocalJWKSet checks the shape.
  const set = (await fetchJson(url.href)) as JSONWebKeySet;
  const find = createLocalJWKSet(set);
  return { find, ids: new Set(set.keys.map(identify)), fetchedMs: sentMs };
}

/** Serializes the members that determine which tokens a key verifies. */
function identify({ kty, kid, alg, use, crv, n, e, x, y }: JSONWebKeySet['keys'][number]): string {
  return JSON.stringify([kty, kid, alg, use, crv, n, e, x, y]);
}

const fetchTimeoutMs = 3_000;

/** The members of an issuer's metadata (OpenID Connect Discovery 1.0 §3) that Planbase uses, not yet validated. */
interface IssuerMetadata {
  readonly issuer?: unknown;
  readonly jwks_uri?: unknown;
  readonly authorization_endpoint?: unknown;
  readonly token_endpoint?: unknown;
  readonly revocation_endpoint?: unknown;
  readonly end_session_endpoint?: unknown;
  readonly id_token_signing_alg_values_supported?: unknown;
  /** Only from the development issuer in Compose, whose own name browsers cannot resolve. */
  readonly planbase_browser_endpoints?: Pick<
    IssuerMetadata,
    `${'authorization' | 'token' | 'revocation' | 'end_session'}_endpoint`
  >;
}

/** Fetches the issuer's discovery document. Rejects if there is none, or if it names another issuer. */
export async function discover(issuer: string): Promise<IssuerMetadata> {
  const url = `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
  const metadata = ((await fetchJson(url)) ?? {}) as IssuerMetadata;
  // §4.3: the document must name the issuer whose URL was requested.
  if (metadata.issuer !== issuer)
    throw new WrongIssuerError('The discovery document belongs to a different issuer');
  return metadata;
}

/** Fetches a JSON document of the issuer. Rejects on a status other than 2xx, and after three seconds. */
export async function fetchJson(url: string): Promise<unknown> {
  const response = await fetch(url, { signal: AbortSignal.timeout(fetchTimeoutMs) });
  if (response.ok) return await response.json();
  const message = `The identity provider returned ${response.status} for ${new URL(url).pathname}`;
  throw isRefusingStatus(response.status) ? new WrongIssuerError(message) : new Error(message);
}

/**
 * Sends a request, and retries until it has a final response.
 *
 * A write is "in doubt" (it may or may not be stored) once an attempt may have arrived without Planbase's own answer
 * coming back. The doubt ends only if Planbase accepts a retry, or refuses it for an outdated revision. A 401 for a
 * retry, for example, says nothing about the earlier attempt.
 *
 * A write that stays in doubt throws if an answer was lost. If a proxy only refused or redirected it, the response is
 * returned, because callers look at its status. An error with `mayBeStored` is then saved in `knownErrors`, for `take`
 * to throw.
 */
import {
  explainCertificate,
  explainRedirect,
  explainSilence,
  isUnknownPath,
  versionAdvice,
} from './causes.ts';
import { type ErrorCode, knownErrors, PlanbaseError, readError, toDoubt, toError } from './error.ts';
import { ImportResults, isOwnSuccess, refusesAllAttempts } from './own-answer.ts';
import { newId, outageStatuses, type RequestKind, sleep, toDelayMs, toResource } from './retries.ts';
import type { Fetch, GetToken } from './tokens.ts';
import { refuseWebPage } from './wrong-server.ts';

export interface Settings {
  /** How often a request is repeated during an outage. Default: 6, which takes about 16 seconds. */
  readonly retries?: number;
  /** The statuses that mean an outage. Default: 408, 429, 502, 503, and 504. */
  readonly retryStatuses?: readonly number[];
  /** Limits one attempt, and each pause of a stream. Default: a minute. */
  readonly timeoutMs?: number;
  /** Limits a request with all its attempts. Default: five minutes. */
  readonly deadlineMs?: number;
  readonly signal?: AbortSignal | undefined;
  /**
   * The organization to act in, if the token sees several. The API then answers as for a member of it, so that each ID
   * names one plan. Any other token may name only its own.
   */
  readonly org?: string | undefined;
  /** Sent with each request that does not have them, such as `Prefer`. */
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Transport extends Settings {
  readonly fetch: Fetch;
  readonly getToken: GetToken;
  /** A stream may pause this long, even if `timeoutMs` is shorter. That time can change while the stream is read. */
  readonly pause?: { readonly allowedMs: number };
}

const defaultTimeoutMs = 60_000;
/** `setTimeout` fires immediately if its delay is longer than this. */
const maxTimerMs = 2 ** 31 - 1;

const notStarted: readonly ErrorCode[] = ['unavailable', 'stopping'];

export class Call {
  readonly #transport: Transport;
  readonly #request: Request;
  readonly #kind: RequestKind;
  readonly #path: string;
  readonly #origin: string;
  readonly #endsMs: number;
  #body: ArrayBuffer | null = null;
  /** A write may be stored if the response to an attempt was lost, or if a proxy answered in place of Planbase. */
  #hasLostAnswer = false;
  #hasProxyAnswer = false;

  /** @param path below the API's URL */
  constructor(
    transport: Transport,
    request: Request,
    kind: RequestKind,
    path = new URL(request.url).pathname,
  ) {
    this.#path = path;
    this.#origin = new URL(request.url).origin;
    this.#transport = transport;
    this.#request = request;
    this.#kind = kind;
    this.#endsMs = performance.now() + (transport.deadlineMs ?? 300_000);
  }

  async send(): Promise<Response> {
    const { method, headers } = this.#request;
    const defaults = {
      ...(this.#kind === 'keyed' && { 'idempotency-key': newId() + newId() }),
      ...this.#transport.headers,
    };
    for (const [name, value] of Object.entries(defaults)) if (!headers.has(name)) headers.set(name, value);
    if (method !== 'GET' && method !== 'HEAD') this.#body = await this.#request.arrayBuffer();
    try {
      const response = await this.#repeat();
      if (response.ok) return response;
      const error = await this.#explain(response);
      if (refusesAllAttempts(this.#request, this.#path, error)) return response;
      if (this.#hasLostAnswer) throw error;
      if (this.#hasProxyAnswer) knownErrors.set(response, this.#toDoubt(error));
      return response;
    } catch (cause) {
      throw this.#hasLostAnswer || this.#hasProxyAnswer ? this.#toDoubt(cause) : cause;
    }
  }

  #toDoubt(cause: unknown): PlanbaseError {
    return toDoubt(cause, this.#request.signal.aborted ? 'aborted' : 'no-token', this.#request);
  }

  /** Returns the error for a failed response. If a redirect or a doubled `/v1` caused it, the message says so. */
  async #explain(response: Response): Promise<PlanbaseError> {
    const { url, headers } = this.#request;
    const error = await readError(response);
    const hasVersionTwice = url.includes('/v1/v1/') && isUnknownPath(error);
    const message = hasVersionTwice
      ? `There is no operation at this path. ${versionAdvice}`
      : explainRedirect(url, headers.has('authorization'), response);
    if (message === undefined) return error;
    const explained = new PlanbaseError(error.code, message, error);
    knownErrors.set(response, explained);
    return explained;
  }

  async #repeat(): Promise<Response> {
    const { retries = 6, retryStatuses = outageStatuses } = this.#transport;
    const { signal } = this.#request;
    for (let retry = 0; ; retry++) {
      const outcome = await this.#attempt().catch((error: unknown) => {
        signal.throwIfAborted();
        if (error instanceof PlanbaseError && !explainCertificate(this.#origin, error)) return error;
        throw error;
      });
      const response = outcome instanceof PlanbaseError ? undefined : outcome;
      const isOutage = outcome.status === 0 || retryStatuses.includes(outcome.status);
      const delayMs = toDelayMs(retry, response);
      const mayRepeat =
        this.#kind !== 'once' && retry < retries && performance.now() + delayMs < this.#endsMs;
      if (isOutage && mayRepeat) await sleep(delayMs, signal);
      else if (response === undefined) throw outcome;
      else return response;
    }
  }

  /** Sends the request, and once more if a refused token can be replaced. */
  async #attempt(): Promise<Response> {
    const token = await this.#getToken();
    const response = await this.#exchange(token);
    if (response.status !== 401) return response;
    const renewed = await this.#getToken(token);
    return renewed === token || renewed === undefined ? response : await this.#exchange(renewed);
  }

  #getToken(refused?: string): Promise<string | undefined> {
    const { getToken, timeoutMs = defaultTimeoutMs } = this.#transport;
    const toTimeout = () => new PlanbaseError('no-token', 'Getting a token timed out. Check your sign-in.');
    return this.#limit(() => getToken(refused, timeoutMs), this.#toStepMs(), toTimeout);
  }

  async #exchange(token: string | undefined): Promise<Response> {
    const { url, method, headers } = this.#request;
    if (token !== undefined) headers.set('authorization', `Bearer ${token}`);
    const isWrite = this.#kind !== 'read';
    const hadLostAnswer = this.#hasLostAnswer;
    const response = await this.#limit(async (signal) => {
      this.#hasLostAnswer = isWrite;
      try {
        return await this.#receive(await this.#fetch(signal));
      } catch (cause) {
        const untrusted = explainCertificate(this.#origin, cause);
        // With an untrusted certificate, nothing was sent, so restore the flag. After a timeout, leave it alone,
        // because a later attempt may have set it.
        if (untrusted && !signal.aborted) this.#hasLostAnswer = hadLostAnswer;
        throw new PlanbaseError('no-response', untrusted ?? explainSilence(this.#origin), { cause });
      }
    });
    refuseWebPage(url, response);
    if (!isWrite) return response;
    if (response.ok) {
      if (await isOwnSuccess(method, this.#path, response)) return response;
      throw toError(response.status, undefined);
    }
    const { status, code } = await readError(response);
    if (status < 500 || notStarted.includes(code)) this.#hasLostAnswer = hadLostAnswer;
    if (code === 'unexpected-response') this.#hasProxyAnswer = true;
    return response;
  }

  async #fetch(signal: AbortSignal): Promise<Response> {
    const { url, method, headers, cache, credentials, redirect } = this.#request;
    const { fetch } = this.#transport;
    const init = { method, headers, cache, credentials, redirect, body: this.#body, signal };
    if (this.#kind !== 'read') {
      // Follow only redirects that keep the method. Others can turn a write into a GET, whose success would be mistaken
      // for the write's.
      const response = await fetch(new Request(url, { ...init, redirect: 'manual' }));
      const keepsMethod = method === 'POST' ? [307, 308] : [301, 302, 307, 308];
      if (!keepsMethod.includes(response.status)) return response;
      this.#hasProxyAnswer = true;
    }
    // Node.js 20 cannot resend an ArrayBuffer after a redirect. So a read's JSON is sent as a string, and a write's
    // body as a Blob, because an import may contain any bytes.
    const copy =
      this.#body && (this.#kind === 'read' ? new TextDecoder().decode(this.#body) : new Blob([this.#body]));
    return await fetch(new Request(url, { ...init, body: copy }));
  }

  /** Waits for the whole body, so that a response that breaks off counts as lost. A stream is left to its reader. */
  async #receive(response: Response): Promise<Response> {
    const { ok, status, headers, url, redirected } = response;
    // In a browser, a redirect that is not followed has the status 0.
    if (this.#request.method === 'HEAD' || [0, 204, 205, 304].includes(status)) return response;
    const type = headers.get('content-type') ?? '';
    if (ok && /ndjson|event-stream/.test(type))
      return new Response(response.body && this.#watch(response.body), response);
    const text = await response.text();
    // Parsing detects a truncated body, which behind some proxies ends like a complete one.
    if (ok && type.includes('json')) JSON.parse(text);
    const received = new Response(text, response);
    // The constructor does not copy where a response came from.
    return Object.defineProperties(received, { url: { value: url }, redirected: { value: redirected } });
  }

  /** Breaks a stream off when it stalls or the caller aborts. */
  #watch(body: ReadableStream<Uint8Array>): ReadableStream<Uint8Array> {
    const reader = body.getReader();
    const cancel = () => reader.cancel().catch(() => {});
    const isImport = toResource(this.#path) === 'imports';
    const results = isImport && this.#body ? new ImportResults(new Uint8Array(this.#body)) : undefined;
    const { timeoutMs = defaultTimeoutMs, pause } = this.#transport;
    return new ReadableStream({
      pull: async (controller) => {
        try {
          const pauseMs = Math.max(timeoutMs, pause?.allowedMs ?? 0);
          const { done, value } = await this.#limit(() => reader.read(), pauseMs);
          if (done && results?.isComplete === false) throw new Error('Results are missing.');
          if (done) return controller.close();
          results?.add(value);
          controller.enqueue(value);
        } catch (cause) {
          void cancel();
          const { aborted, reason } = this.#request.signal;
          const error = aborted
            ? reason
            : new PlanbaseError('no-response', 'The response broke off or timed out.', { cause });
          throw this.#kind === 'read' ? error : this.#toDoubt(error);
        }
      },
      cancel,
    });
  }

  /** Returns how long a step of an attempt may take if it begins now. */
  #toStepMs(): number {
    const { timeoutMs = defaultTimeoutMs } = this.#transport;
    return Math.min(timeoutMs, this.#endsMs - performance.now());
  }

  /** Ends a step when it takes too long or the caller aborts, even if the step ignores its signal. */
  async #limit<Value>(
    step: (signal: AbortSignal) => Promise<Value>,
    limitMs = this.#toStepMs(),
    toTimeout = () => new PlanbaseError('no-response', `The request to ${this.#origin} timed out.`),
  ): Promise<Value> {
    const { signal } = this.#request;
    signal.throwIfAborted();
    const ended = new AbortController();
    const end = () => ended.abort();
    const timer = setTimeout(end, Math.min(limitMs, maxTimerMs));
    signal.addEventListener('abort', end);
    try {
      return await new Promise((resolve, reject) => {
        ended.signal.onabort = () => reject(toTimeout());
        step(ended.signal).then(resolve, reject);
      });
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
    }
  }
}

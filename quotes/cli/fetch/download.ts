/**
 * Keeps a copy of a file at an address. Bytes go to `PATH.part`, which replaces `PATH` only when it is complete and
 * checked, so a failure never costs the earlier copy. Beside each of the two, a `.json` file names its version.
 */
import { mkdir, open, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { replaceFile } from '../../../cli/replace-file.ts';
import { toReason } from '../../../src/lib/error-reason.ts';
import { hidePasswords } from '../../../src/lib/hide-passwords.ts';
import { repeat, TryAgain } from '../../../src/lib/repeat.ts';
import { backoffMs } from '../../../src/lib/retry.ts';
import { acceptedCodings, isEncoded, readBody } from './content-coding.ts';

/** In a row, without getting further. */
const maxFailures = 4;
/** The longest `Retry-After` that is waited for. */
const maxWaitMs = 300_000;
/** The largest file of CMS has less than a tenth of this. */
const usualMaxBytes = 2 ** 30;
const maxSilenceMs = 60_000;

/** What the server said about a file. */
interface Version {
  readonly url: string;
  readonly etag: string | undefined;
  readonly lastModified: string | undefined;
  /** Undefined until the end if the server does not announce it. */
  readonly bytes: number | undefined;
  /** The value for `If-Range`. Undefined if a broken download must start over. */
  readonly ifRange: string | undefined;
  /** Of a complete file. */
  readonly sha256?: string;
}

export type Requester = (
  url: string,
  init: { headers: Headers; signal: AbortSignal; decompress: false },
) => Promise<Response>;

export interface Download {
  readonly url: string;
  readonly path: string;
  readonly signal: AbortSignal;
  /** Default: `fetch`. */
  readonly request?: Requester;
  /** After any compression for the transfer is undone. Default: 1 GiB. */
  readonly maxBytes?: number;
  /** Throws if the complete file at this path is not what it should be. */
  check(path: string): Promise<void>;
  onProgress(bytes: number, total: number | undefined): void;
  /** The server has asked for a pause. */
  onWait(ms: number): void;
}

export interface Downloaded {
  readonly isChanged: boolean;
  readonly lastModified: string | undefined;
}

/** A failure that another attempt would repeat. */
export class Refusal extends Error {}

/** The server has no such file. Some say so with 403, or with a web page. */
export class Absence extends Refusal {}

/** A response that says to try again later. */
class Busy extends Error {
  readonly waitMs: number;

  constructor(reason: string, waitMs: number) {
    super(reason);
    this.waitMs = waitMs;
  }
}

/** Downloads a file unless the copy is current. Rejects with the reason, and keeps what can be resumed. */
export async function download(job: Download): Promise<Downloaded> {
  await mkdir(dirname(job.path), { recursive: true });
  const kept = await readKept(job);
  const version = await receiveWithRetries(job, kept);
  if (version === undefined) return { isChanged: false, lastModified: kept?.lastModified };
  const part = toPart(job);
  try {
    await job.check(part);
    const sha256 = await hash(part);
    await replaceFile(part, job.path);
    await writeVersion(job.path, { ...version, sha256 });
    return { isChanged: sha256 !== kept?.sha256, lastModified: version.lastModified };
  } finally {
    await discardPart(job);
  }
}

/** Returns the version of the copy, if it is from this address and intact. */
export async function readKept({ url, path }: Pick<Download, 'url' | 'path'>): Promise<Version | undefined> {
  const version = await readVersion(path, url);
  return version !== undefined && version.sha256 === (await hash(path)) ? version : undefined;
}

async function receiveWithRetries(job: Download, kept: Version | undefined): Promise<Version | undefined> {
  // A download that starts over makes progress only where it passes the earlier attempts.
  let furthest = 0;
  let failures = 0;
  return await repeat(async () => {
    let hasProgress = false;
    const stop = new AbortController();
    const silence = setTimeout(
      () => stop.abort(new (hasProgress ? Error : Refusal)('nothing arrived for a minute')),
      maxSilenceMs,
    );
    const onProgress: Download['onProgress'] = (bytes, total) => {
      silence.refresh();
      hasProgress ||= bytes > furthest;
      furthest = Math.max(furthest, bytes);
      job.onProgress(bytes, total);
    };
    let waitMs = 0;
    try {
      return await receive({ ...job, onProgress, signal: AbortSignal.any([job.signal, stop.signal]) }, kept);
    } catch (error) {
      job.signal.throwIfAborted();
      failures = hasProgress ? 0 : failures + 1;
      if (error instanceof Refusal || failures === maxFailures) throw error;
      if (error instanceof Busy) waitMs = error.waitMs;
    } finally {
      clearTimeout(silence);
      // Closes a response that was not read.
      stop.abort();
    }
    if (waitMs > 0) job.onWait(waitMs);
    return new TryAgain(Math.max(waitMs, backoffMs(failures)));
  }, job.signal);
}

/** Completes the partial file with one request. Returns undefined if the kept copy is current. */
async function receive(job: Download, kept: Version | undefined): Promise<Version | undefined> {
  const part = toPart(job);
  const begun = await readVersion(part, job.url);
  const offset = Bun.file(part).size;
  const isResuming = begun?.ifRange !== undefined && offset > 0;
  // Ranges count the bytes as they are sent, so a compressed download cannot be resumed. Once one has broken, the next
  // is plain.
  const headers = new Headers({ 'accept-encoding': begun === undefined ? acceptedCodings : 'identity' });
  if (isResuming) {
    headers.set('range', `bytes=${offset}-`);
    headers.set('if-range', begun.ifRange);
  } else {
    if (kept?.etag) headers.set('if-none-match', kept.etag);
    if (kept?.lastModified) headers.set('if-modified-since', kept.lastModified);
  }
  const response = await (job.request ?? fetch)(job.url, { headers, signal: job.signal, decompress: false });
  const { status } = response;
  if (status === 304 && kept !== undefined && !isResuming) {
    await discardPart(job);
    return undefined;
  }
  if (isResuming && (status === 206 || status === 416)) {
    if (isRest(response, begun, offset)) return await append(job, response, begun);
    await discardPart(job);
    return await receive(job, kept);
  }
  if (status !== 200) throw toFailure(response);
  const version = toVersion(job.url, response);
  await discardPart(job);
  await writeVersion(part, version);
  return await append(job, response, version);
}

function toFailure({ status, statusText, headers }: Response): Error {
  const reason = `the server responded ${status} ${statusText}`.trim();
  if ([403, 404, 410].includes(status)) return new Absence(reason);
  if (status < 500 && status !== 408 && status !== 429) return new Refusal(reason);
  const waitMs = readRetryAfterMs(headers);
  if (waitMs <= maxWaitMs) return new Busy(reason, waitMs);
  return new Refusal(`${reason} and asks to try again in ${Math.ceil(waitMs / 60_000)} minutes`);
}

/** RFC 9110, 10.2.3: a number of seconds, or a date by the server's clock. Returns 0 if there is neither. */
function readRetryAfterMs(headers: Headers): number {
  const value = headers.get('retry-after') ?? '';
  if (/^\d+$/.test(value)) return Number(value) * 1_000;
  const nowMs = Date.parse(headers.get('date') ?? '') || Date.now();
  return Math.max(Date.parse(value) - nowMs, 0) || 0;
}

/**
 * Checks the version, too, because some servers ignore `If-Range`. RFC 9110, 15.3.7: a 206 repeats the entity tag but
 * should leave out `Last-Modified`, and it may have only the beginning of what was asked for.
 */
function isRest({ status, headers }: Response, begun: Version, offset: number): boolean {
  const validator =
    begun.etag === undefined ? (headers.get('last-modified') ?? begun.lastModified) : headers.get('etag');
  const range = new RegExp(`^bytes ${offset}-\\d+/(?:${begun.bytes}|\\*)$`, 'i');
  return (
    status === 206 &&
    !isEncoded(headers) &&
    validator === begun.ifRange &&
    range.test(headers.get('content-range') ?? '')
  );
}

function toVersion(url: string, { headers }: Response): Version {
  const length = headers.get('content-length');
  const bytes = length === null || isEncoded(headers) ? undefined : Number(length);
  return {
    url: hidePasswords(url),
    etag: headers.get('etag') ?? undefined,
    lastModified: headers.get('last-modified') ?? undefined,
    bytes,
    ifRange: bytes === undefined ? undefined : findStrongValidator(headers),
  };
}

/** RFC 9110, 13.1.5: a strong entity tag or, if there is none at all, a date that is older than the response. */
function findStrongValidator(headers: Headers): string | undefined {
  const etag = headers.get('etag');
  if (etag !== null) return etag.startsWith('W/') ? undefined : etag;
  const lastModified = headers.get('last-modified') ?? '';
  return Date.parse(lastModified) < Date.parse(headers.get('date') ?? '') ? lastModified : undefined;
}

async function append(job: Download, response: Response, version: Version): Promise<Version> {
  const { maxBytes = usualMaxBytes } = job;
  await using file = await open(toPart(job), 'a');
  let bytes = (await file.stat()).size;
  const describeEnd = () => `the download was interrupted after ${bytes.toLocaleString('en-US')} bytes`;
  try {
    for await (const chunk of readBody(response)) {
      bytes += chunk.length;
      if (Math.max(bytes, version.bytes ?? 0) > maxBytes) {
        await discardPart(job);
        const size =
          maxBytes % 2 ** 30 === 0 ? `${maxBytes / 2 ** 30} GiB` : `${Math.ceil(maxBytes / 2 ** 20)} MiB`;
        throw new Refusal(`it is larger than ${size}`);
      }
      await file.appendFile(chunk);
      job.onProgress(bytes, version.bytes);
    }
  } catch (cause) {
    if (cause instanceof Refusal) throw cause;
    throw new Error(`${describeEnd()} (${toReason(cause)})`, { cause });
  }
  if (version.bytes !== undefined && bytes !== version.bytes) throw new Error(describeEnd());
  return { ...version, bytes };
}

const toPart = ({ path }: Download) => `${path}.part`;

async function discardPart(job: Download): Promise<void> {
  await rm(toPart(job), { force: true });
  await rm(`${toPart(job)}.json`, { force: true });
}

/** Returns undefined if the file or its version is missing or unreadable, or if it came from another address. */
async function readVersion(path: string, url: string): Promise<Version | undefined> {
  const version: Version | undefined = await Bun.file(`${path}.json`)
    .json()
    .catch(() => undefined);
  return version?.url === hidePasswords(url) && (await Bun.file(path).exists()) ? version : undefined;
}

async function writeVersion(path: string, version: Version): Promise<void> {
  await Bun.write(`${path}.json`, `${JSON.stringify(version, null, 2)}\n`);
}

async function hash(path: string): Promise<string> {
  const hasher = new Bun.CryptoHasher('sha256');
  for await (const chunk of Bun.file(path).stream()) hasher.update(chunk);
  return hasher.digest('hex');
}

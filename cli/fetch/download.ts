/**
 * Keeps a copy of a file at an address. Bytes go to `PATH.part`, which replaces `PATH` only when it is complete and
 * checked, so a failure never costs the earlier copy. Beside each of the two, a `.json` file names its version.
 */
import { mkdir, open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { delay } from '../../src/lib/delay.ts';
import { toReason } from '../../src/lib/error-reason.ts';
import { hidePasswords } from '../../src/lib/hide-passwords.ts';
import { backoffMs } from '../../src/lib/retry.ts';

const maxAttempts = 4;
/** The largest public file has less than a tenth of this. */
const maxBytes = 2 ** 30;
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

export interface Download {
  readonly url: string;
  readonly path: string;
  readonly signal: AbortSignal;
  /** Throws if the complete file at this path is not what it should be. */
  check(path: string): Promise<void>;
  onProgress(bytes: number, total: number | undefined): void;
}

export interface Downloaded {
  readonly isChanged: boolean;
  readonly lastModified: string | undefined;
}

/** A failure that another attempt would repeat. */
class Refusal extends Error {}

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
    await rename(part, job.path);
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
  for (let attempt = 1; ; attempt++) {
    const stop = new AbortController();
    const silence = setTimeout(() => stop.abort(new Refusal('nothing arrived for a minute')), maxSilenceMs);
    const onProgress: Download['onProgress'] = (bytes, total) => {
      silence.refresh();
      job.onProgress(bytes, total);
    };
    try {
      return await receive({ ...job, onProgress, signal: AbortSignal.any([job.signal, stop.signal]) }, kept);
    } catch (error) {
      job.signal.throwIfAborted();
      if (error instanceof Refusal || attempt === maxAttempts) throw error;
    } finally {
      clearTimeout(silence);
      // Closes a response that was not read.
      stop.abort();
    }
    await delay(backoffMs(attempt), job.signal);
  }
}

/** Completes the partial file with one request. Returns undefined if the kept copy is current. */
async function receive(job: Download, kept: Version | undefined): Promise<Version | undefined> {
  const part = toPart(job);
  const begun = await readVersion(part, job.url);
  const offset = Bun.file(part).size;
  const isResuming = begun?.ifRange !== undefined && offset > 0;
  // Ranges and sizes count the bytes as they are sent, so they must not be compressed on the way.
  const headers = new Headers({ 'accept-encoding': 'identity' });
  if (isResuming) {
    headers.set('range', `bytes=${offset}-`);
    headers.set('if-range', begun.ifRange);
  } else {
    if (kept?.etag) headers.set('if-none-match', kept.etag);
    if (kept?.lastModified) headers.set('if-modified-since', kept.lastModified);
  }
  const response = await fetch(job.url, { headers, signal: job.signal });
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
  if (status !== 200) {
    const reason = `the server responded ${status} ${response.statusText}`.trim();
    throw status >= 500 ? new Error(reason) : new Refusal(reason);
  }
  const version = toVersion(job.url, response);
  await discardPart(job);
  await writeVersion(part, version);
  return await append(job, response, version);
}

/** Checks the version, too, because some servers ignore `If-Range`. */
function isRest({ status, headers }: Response, begun: Version, offset: number): boolean {
  const validator = headers.get(begun.etag === undefined ? 'last-modified' : 'etag');
  const rest = `bytes ${offset}-${Number(begun.bytes) - 1}/${begun.bytes}`;
  return status === 206 && validator === begun.ifRange && headers.get('content-range') === rest;
}

function toVersion(url: string, { headers }: Response): Version {
  const length = headers.get('content-length');
  const isEncoded = (headers.get('content-encoding') ?? 'identity') !== 'identity';
  const bytes = length === null || isEncoded ? undefined : Number(length);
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
  await using file = await open(toPart(job), 'a');
  let bytes = (await file.stat()).size;
  const describeEnd = () => `the download was interrupted after ${bytes.toLocaleString('en-US')} bytes`;
  try {
    for await (const chunk of response.body ?? []) {
      bytes += chunk.length;
      if (Math.max(bytes, version.bytes ?? 0) > maxBytes) throw new Refusal('it is larger than 1 GiB');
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

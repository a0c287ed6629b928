import { MIMEType } from 'node:util';
import { HttpProblemError } from './answer.ts';
import { readHeader } from './read-header.ts';

/** The media types of a request's body. */
export interface Consumes {
  readonly required: boolean;
  /** Lower case. */
  readonly mediaTypes: readonly string[];
}

/** The registered name of the UTF-8 charset, and another spelling that many clients send. */
const utf8Names: ReadonlySet<string> = new Set(['utf-8', 'utf8']);

/**
 * Returns the media type of the request's body, one of those that the operation accepts; undefined if there is no body
 * and the operation does not require one.
 *
 * @throws {HttpProblemError} 415 if the media type is missing or not accepted, or if the body is not UTF-8 or is
 * compressed; 400 if a header is too long
 */
export function readMediaType(declared: Consumes, request: Request): string | undefined {
  const { headers } = request;
  const { required, mediaTypes } = declared;
  if (!required && !hasBody(headers)) return undefined;
  const written = readHeader(headers, 'content-type');
  const coding = readHeader(headers, 'content-encoding');
  if (coding !== null && coding.trim().toLowerCase() !== 'identity') {
    throw new HttpProblemError('unsupported-media-type', {
      detail: 'Send the body without Content-Encoding.',
      // RFC 9110 §12.5.3
      headers: { 'accept-encoding': 'identity' },
    });
  }
  if (written !== null && mediaTypes.includes(written)) return written;
  const parsed = written === null ? undefined : parseMediaType(written);
  if (parsed === undefined || !mediaTypes.includes(parsed.essence)) {
    throw unsupported(declared, request, `Send one of ${mediaTypes.join(', ')} as Content-Type.`);
  }
  if (!utf8Names.has(parsed.params.get('charset')?.toLowerCase() ?? 'utf-8')) {
    throw unsupported(declared, request, 'Send the body in UTF-8 (RFC 8259 §8.1).');
  }
  return parsed.essence;
}

function parseMediaType(text: string): MIMEType | undefined {
  try {
    return new MIMEType(text);
  } catch {
    return undefined;
  }
}

function hasBody(headers: Headers): boolean {
  return (
    headers.has('content-type') ||
    headers.has('transfer-encoding') ||
    Number(headers.get('content-length')) > 0
  );
}

/** `Accept-Post` (LDP §7.1) and `Accept-Patch` (RFC 5789 §3.1). */
const acceptHeaders: Readonly<Record<string, string>> = { POST: 'accept-post', PATCH: 'accept-patch' };

function unsupported({ mediaTypes }: Consumes, { method }: Request, detail: string): HttpProblemError {
  const types = mediaTypes.join(', ');
  const acceptHeader = acceptHeaders[method];
  // RFC 9110 §15.5.16: `Accept` in a 415 lists the media types that are accepted.
  const headers = { accept: types, ...(acceptHeader !== undefined && { [acceptHeader]: types }) };
  return new HttpProblemError('unsupported-media-type', { detail, headers });
}

/** A media range in `Accept`. */
interface Range {
  readonly type: string;
  readonly subtype: string;
  readonly quality: number;
}

/**
 * Returns the media type in `offered` that the client prefers (`Accept`, RFC 9110 §12.5.1), the first one of several
 * equal ones; undefined if it accepts none. Ignores parameters other than `q`, because no two offered types differ in
 * them, and elements that are not media ranges. Without any range, every type is acceptable.
 */
export function negotiate(accept: string | null, offered: readonly string[]): string | undefined {
  const [first] = offered;
  // Fast path for nearly every request.
  if (accept === null || accept === first || accept === '*/*') return first;
  // Clients made by openapi-generator ask for a JSON type, even if only the errors of an operation are JSON.
  if (accept === 'application/problem+json') return first;
  const ranges = accept.split(',').flatMap(parseRange);
  if (ranges.length === 0) return first;
  let best: string | undefined;
  let bestQuality = 0;
  for (const mediaType of offered) {
    const quality = readQuality(mediaType, ranges);
    if (quality <= bestQuality) continue;
    best = mediaType;
    bestQuality = quality;
  }
  return best;
}

/** Returns the quality of the most specific range that matches; 0 if none does. */
function readQuality(mediaType: string, ranges: readonly Range[]): number {
  const [type, subtype] = mediaType.split(/[/;]/);
  let quality = 0;
  let specificity = 0;
  for (const range of ranges) {
    const matches = range.subtype === subtype && range.type === type;
    const wide = range.subtype === '*' && (range.type === type || range.type === '*');
    if (!matches && !wide) continue;
    const own = matches ? 3 : range.type === '*' ? 1 : 2;
    if (own < specificity || (own === specificity && range.quality <= quality)) continue;
    quality = range.quality;
    specificity = own;
  }
  return quality;
}

/** `0` to `1` with at most three decimals (RFC 9110 §12.4.2). */
const qualityPattern = /^(?:0(?:\.[0-9]{0,3})?|1(?:\.0{0,3})?)$/;

/** Two tokens (RFC 9110 §5.6.2) in optional white space (§5.6.3), up to the parameters. Takes linear time. */
const rangePattern = /^[ \t]*([\w!#$%&'*+.^`|~-]+)\/([\w!#$%&'*+.^`|~-]+)[ \t]*(?:;|$)/;

function parseRange(text: string): Range[] {
  const found = rangePattern.exec(text);
  if (found === null) return [];
  const [range, type = '', subtype = ''] = found;
  const quality = qualityIn(text.slice(range.length));
  return [{ type: type.toLowerCase(), subtype: subtype.toLowerCase(), quality }];
}

/** Returns the first valid quality; 1 if there is none. */
function qualityIn(parameters: string): number {
  for (const parameter of parameters.split(';')) {
    const equals = parameter.indexOf('=');
    if (equals === -1 || parameter.slice(0, equals).trim().toLowerCase() !== 'q') continue;
    const value = parameter.slice(equals + 1).trim();
    if (qualityPattern.test(value)) return Number(value);
  }
  return 1;
}

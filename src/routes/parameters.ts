import { withCode } from '../lib/fault-code.ts';
import { withValidHost } from '../lib/request-url.ts';
import { HttpProblemError } from './answer.ts';
import type { Check, Fault } from './generated/validators.js';
import { readHeader } from './read-header.ts';

/** A parameter, as its route declares it. */
export interface Parameter {
  readonly in: 'path' | 'query' | 'header';
  /** Lower case for a header. */
  readonly name: string;
  readonly required: boolean;
  readonly scalar: 'string' | 'integer' | 'number' | 'boolean';
  /** Whether the parameter may be repeated, giving a list. */
  readonly list: boolean;
  /** The value of an absent parameter. */
  readonly fallback: unknown;
  readonly check: Check;
}

const memberByPlace = { path: 'params', query: 'query', header: 'headers' } as const;

/**
 * Parses and checks the declared parameters, and stores them in `call`. Omits absent ones without a default. An
 * undeclared query parameter is a fault, because a filter with a misspelled name would match everything.
 *
 * @param path the parameters of the path, decoded
 * @throws {HttpProblemError} 400 with all faults
 */
export function readParameters(
  call: Record<'params' | 'query' | 'headers', Readonly<Record<string, unknown>>>,
  declared: readonly Parameter[],
  path: Readonly<Record<string, string | null>>,
  { url, headers }: Pick<Request, 'url' | 'headers'>,
): void {
  const read: Record<'params' | 'query' | 'headers', Record<string, unknown>> = {
    params: {},
    query: {},
    headers: {},
  };
  const faults: Fault[] = [];
  const mark = url.indexOf('?');
  const queryTexts = mark === -1 ? noTexts : splitQuery(url.slice(mark), faults);
  const unknown = unknownNames(declared, queryTexts);
  for (const name of unknown) faults.push(unknownFault(declared, name));
  for (const parameter of declared) {
    const { in: place, name } = parameter;
    let value: unknown;
    if (place === 'query') {
      const texts = queryTexts.get(name) ?? [];
      const found: Fault[] = [];
      value = readTexts(parameter, texts, found);
      const advice = found.length > 0 ? adviceOn(parameter, texts, url) : '';
      for (const { pointer, detail } of found) faults.push({ pointer, detail: `${detail}${advice}` });
    } else if (place === 'header') {
      value = readTexts(parameter, splitHeader(parameter, readHeader(headers, name)), faults);
    } else {
      value = readPath(parameter, path[name], faults);
    }
    if (value !== undefined) read[memberByPlace[place]][name] = value;
  }
  if (faults.length > 0) {
    const detail = unknown.length > 0 ? knownNames(declared) : 'Fix the parameters listed in `errors`.';
    throw new HttpProblemError('malformed-parameter', { detail, errors: faults });
  }
  call.params = read.params;
  call.query = read.query;
  call.headers = read.headers;
}

const noTexts: ReadonlyMap<string, readonly string[]> = new Map();

/**
 * The most unknown query parameters to report, and likewise the most with an invalid percent-encoding. A URL can have
 * thousands, and an answer that listed all would be many times as long as the request.
 */
const maxQueryFaults = 20;

function unknownNames(
  declared: readonly Parameter[],
  given: ReadonlyMap<string, unknown>,
): readonly string[] {
  if (given.size === 0) return [];
  const known = new Set(declared.flatMap(({ in: place, name }) => (place === 'query' ? [name] : [])));
  return [...given.keys()].filter((name) => !known.has(name)).slice(0, maxQueryFaults);
}

/** Returns the remedy if a rejected value was probably written in the wrong way. */
function adviceOn({ name, list }: Parameter, texts: readonly string[], url: string): string {
  if (list && texts.some((text) => text.includes(',')))
    return `; write several values as ${name}=…&${name}=…`;
  const hasSpace = url.includes('+') && texts.some((text) => text.includes(' '));
  return hasSpace ? '; a + in a URL means a space, so write it as %2B' : '';
}

function unknownFault(declared: readonly Parameter[], name: string): Fault {
  // Some clients write the names of lists with brackets.
  const lower = name.toLowerCase().replace(/\[[0-9]*\]$/, '');
  const meant = declared.find((known) => known.in === 'query' && known.name.toLowerCase() === lower);
  const hint = meant === undefined ? '' : `; did you mean ${meant.name}?`;
  return withCode(
    { pointer: name, detail: `is not a query parameter of this operation${hint}` },
    'unknown-parameter',
  );
}

function knownNames(declared: readonly Parameter[]): string {
  const names = declared.flatMap(({ in: place, name }) => (place === 'query' ? [name] : []));
  if (names.length === 0) return 'This operation takes no query parameters.';
  return `Fix the parameters listed in \`errors\`. This operation takes the query parameters ${names.join(', ')}.`;
}

/**
 * Returns the parameters of a path; null for one that cannot be decoded. The router's own values are used only if the
 * URL has no `%`, because routers decode inconsistently: Elysia leaves `%2F` but decodes `%252F` to the same, and Bun
 * leaves an invalid escape (seen: 1.4.34 and 1.5.0).
 *
 * @param template such as `/v1/plans/{objectId}`
 */
export function decodePath(
  template: string,
  url: string,
  fromRouter: Readonly<Record<string, string | null>>,
): Readonly<Record<string, string | null>> {
  if (!url.includes('%')) return fromRouter;
  const parts = template.split('/').slice(1);
  // An app that embeds the routes may have a prefix.
  const segments = new URL(withValidHost(url)).pathname.split('/').slice(-parts.length).map(decode);
  // `URL` resolves `.` and `..` segments, so the path may no longer fit the template. Then no parameter is read.
  if (parts.some((part, at) => !part.startsWith('{') && part !== segments[at])) return {};
  return Object.fromEntries(parts.map((part, at) => [part.slice(1, -1), segments[at] ?? null]));
}

/** A U+FFFD stands for bytes that are not UTF-8. It is rejected, so that an invalid name is never read as another one. */
function readPath(parameter: Parameter, text: string | null | undefined, faults: Fault[]): unknown {
  if (typeof text === 'string' && !text.includes('\uFFFD')) return readText(parameter, text, faults);
  faults.push({ pointer: parameter.name, detail: 'must be percent-encoded UTF-8 (RFC 3986 §2.1)' });
  return undefined;
}

function splitHeader({ list }: Parameter, text: string | null): readonly string[] {
  if (text === null) return [];
  // Repeated headers arrive joined by commas, and may be sent so (RFC 9110 §5.3).
  return list ? text.split(',').map((item) => item.trim()) : [text];
}

function readTexts(parameter: Parameter, texts: readonly string[], faults: Fault[]): unknown {
  const { name, required, list, fallback } = parameter;
  const [first, second] = texts;
  if (first === undefined) {
    if (required) faults.push({ pointer: name, detail: 'is required' });
    return fallback;
  }
  if (list) {
    // Lists of numbers or booleans may also be comma-separated, because a comma cannot be part of such a value.
    const items = parameter.scalar === 'string' ? texts : texts.flatMap((text) => text.split(','));
    const values = items.map((text) => coerce(parameter.scalar, text));
    return checked(parameter, values, faults);
  }
  if (second === undefined) return readText(parameter, first, faults);
  faults.push({ pointer: name, detail: 'must be given only once' });
  return undefined;
}

function readText(parameter: Parameter, text: string, faults: Fault[]): unknown {
  return checked(parameter, coerce(parameter.scalar, text), faults);
}

function checked({ name, check }: Parameter, value: unknown, faults: Fault[]): unknown {
  for (const { pointer, detail } of check(value)) faults.push({ pointer: `${name}${pointer}`, detail });
  return value;
}

const integerGrammar = /^-?(?:0|[1-9][0-9]*)$/;
const numberGrammar = /^-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?$/;

/** Converts a text to its type. If that is impossible, returns the text itself, which the schema then rejects. */
function coerce(scalar: Parameter['scalar'], text: string): string | number | boolean {
  switch (scalar) {
    case 'string':
      return text;
    case 'boolean':
      return text === 'true' || text === 'false' ? text === 'true' : text;
    case 'integer':
      return integerGrammar.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : text;
    case 'number':
      return numberGrammar.test(text) && Number.isFinite(Number(text)) ? Number(text) : text;
  }
}

/**
 * Returns the values of a query by name, strictly decoded. `URLSearchParams` turns bytes that are not UTF-8 into U+FFFD,
 * but keeps a `%` that begins no escape. Such a `%` is turned into U+FFFD first, so that one check refuses both.
 *
 * @param query with its leading `?`
 */
function splitQuery(query: string, faults: Fault[]): Map<string, string[]> {
  const found = new Map<string, string[]>();
  for (const [name, value] of new URLSearchParams(query.replaceAll(/%(?![\da-f]{2})/gi, '\uFFFD'))) {
    const hasBadName = name.includes('\uFFFD');
    if (hasBadName || value.includes('\uFFFD')) {
      if (faults.length < maxQueryFaults)
        faults.push({
          pointer: hasBadName ? '' : name,
          detail: 'must be percent-encoded UTF-8 (RFC 3986 §2.1)',
        });
      continue;
    }
    const values = found.get(name);
    if (values === undefined) found.set(name, [value]);
    else values.push(value);
  }
  return found;
}

/**
 * Percent-decodes (RFC 3986 §2.1); undefined if the result is not UTF-8.
 *
 * U+FFFD counts as invalid: if a client sends a raw byte that is not UTF-8, Bun passes on a percent-encoded U+FFFD, so
 * the two are indistinguishable, and an invalid name must not be read as another one.
 */
function decode(text: string): string | undefined {
  if (!text.includes('%')) return text;
  try {
    const decoded = decodeURIComponent(text);
    return decoded.includes('\uFFFD') ? undefined : decoded;
  } catch {
    return undefined;
  }
}

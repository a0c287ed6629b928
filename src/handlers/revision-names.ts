import { Failure } from '../lib/failure.ts';

/** Returns the entity tag of a revision (RFC 9110 §8.8.3). It is strong: a revision always has the same bytes. */
export function entityTag(revision: string | number): string {
  return `"${revision}"`;
}

/** Evaluates the conditions of a read (RFC 9110 §13.2.2). */
export function evaluate(
  headers: { readonly 'if-match'?: string; readonly 'if-none-match'?: string },
  revision: string,
): 'whole' | 'not-modified' | 'failed' {
  const wanted = readTags(headers['if-match']);
  if (wanted !== undefined && wanted !== '*' && !wanted.includes(revision)) return 'failed';
  // Fast path: nearly every client with a copy sends exactly this tag.
  if (headers['if-none-match'] === entityTag(revision)) return 'not-modified';
  const known = readTags(headers['if-none-match']);
  return known === '*' || known?.includes(revision) ? 'not-modified' : 'whole';
}

/** The suffix that a compressing proxy adds to an entity tag: `-gzip` for Apache and Caddy, `--gzip` for Jetty. */
const codingSuffix = /--?(?:gzip|deflate|br|zstd)$/;

/**
 * Returns the revisions in `If-Match` or `If-None-Match`, in a form that the contract's `EntityTags` accepts.
 *
 * A proxy that compresses a body weakens its entity tag (nginx) or appends the coding to it. Such a tag still names one
 * revision exactly, and the service itself never returns a weak one. So it also matches in `If-Match`, where RFC 9110
 * §13.1.1 requires a strong comparison: otherwise, no client behind such a proxy could change a plan.
 */
export function readTags(header: string | undefined): readonly string[] | '*' | undefined {
  // Programs that lack the tag often send an empty header.
  if (header === undefined || header === '') return undefined;
  if (header === '*') return header;
  return Array.from(header.matchAll(/"([^"]*)"/g), ([, opaque = '']) => opaque.replace(codingSuffix, ''));
}

/*
 * Tokens and positions are opaque to clients. Only this module creates and parses them: a revision in decimal digits,
 * or two with a dot between them for an export.
 */

/** The position at which an export continues. */
export interface ExportPosition {
  /** The newest revision when the export began. */
  readonly head: string;
  /** The revision of the last plan that was sent. */
  readonly after: string;
}

export const revisionForm = /^[0-9]{1,16}$/;
const exportForm = /^([0-9]{1,16})\.([0-9]{1,16})$/;

/** Returns the position in the change feed just after the change with this revision. */
export function encodePosition(revision: number | string): string {
  return String(revision);
}

/**
 * Parses a position in the change feed, and returns the revision just before it.
 *
 * @param name of the parameter, for the message
 * @throws {Failure} `malformed-parameter` if the position does not come from an answer
 */
export function decodePosition(name: string, position: string): number {
  if (!revisionForm.test(position)) throw unknownPosition(name);
  return Number(position);
}

/** Returns the revision of a `Change-Token`, in decimal; undefined if there is none. Throws like `decodePosition`. */
export function decodeChangeToken(token: string | undefined): string | undefined {
  return token === undefined ? undefined : String(decodePosition('Change-Token', token));
}

/**
 * Returns the newer of two change tokens. Many clients send back the last token that they received, and with an older
 * one, they would miss their own writes.
 */
export function keepNewerToken(own: string, sent = ''): string {
  return revisionForm.test(sent) && Number(sent) > Number(own) ? sent : own;
}

/** Returns the token with which an export can be resumed. */
export function encodeExportPosition({ head, after }: ExportPosition): string {
  return `${head}.${after}`;
}

/** Parses a token from `encodeExportPosition`. Throws like `decodePosition`. */
export function decodeExportPosition(name: string, token: string): ExportPosition {
  const [, head, after] = exportForm.exec(token) ?? [];
  if (head === undefined || after === undefined || Number(after) > Number(head)) throw unknownPosition(name);
  return { head, after };
}

function unknownPosition(name: string): Failure {
  return new Failure('malformed-parameter', `This ${name} is unknown. Send it exactly as it was returned.`);
}

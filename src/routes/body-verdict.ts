import { hasCode } from '../lib/fault-code.ts';
import { type JsonMessages, parseJson } from '../lib/json/parse.ts';
import { HttpProblemError } from './answer.ts';
import type { Check, Fault } from './generated/validators.js';

/** Why a body is refused: it is not JSON, or its schema rejects it. */
export type Refusal =
  { readonly malformed: string } | { readonly detail: string; readonly faults: readonly Fault[] };

/**
 * Parses a JSON body, and validates it with `check`. Returns its value, or why it is refused.
 *
 * @param hint advice for a client that sends several values; undefined for none
 * @param respell rewrites the value before it is validated
 * @param explain rewrites the validation errors
 */
export function judgeBody(
  bytes: Uint8Array,
  check: Check,
  hint: string | undefined,
  respell = (value: unknown, _check: Check) => value,
  explain = (faults: readonly Fault[], _value: unknown, _check: Check) => faults,
): { readonly value: unknown } | Refusal {
  const parsed = parseJson(bytes, jsonMessages(hint));
  if ('detail' in parsed) return { malformed: parsed.detail };
  const value = respell(parsed.value, check);
  const faults = check(value);
  const [first, ...others] = faults;
  if (first === undefined) return { value };
  const isList =
    Array.isArray(value) &&
    others.length === 0 &&
    first.pointer === '' &&
    (hasCode(first, 'type') || hasCode(first, 'anyOf') || hasCode(first, 'oneOf'));
  const list = hint === undefined ? 'The body is a list.' : `The body is a list. ${hint}`;
  return {
    detail: isList ? list : 'Fix the problems listed in `errors`.',
    faults: explain(faults, value, check),
  };
}

const notUtf8 = 'The body is not valid UTF-8 (RFC 8259 §8.1).';

/** Decodes and validates a body that its handler takes as plain text. */
export function judgeText(bytes: Uint8Array, check: Check): ReturnType<typeof judgeBody> {
  let value: string;
  try {
    value = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return { malformed: notUtf8 };
  }
  const [fault] = check(value);
  return fault === undefined ? { value } : { malformed: `The body ${fault.detail}.` };
}

/** @param bulk the method and path of the operation that takes several values */
export const toBulkHint = (bulk: string | undefined): string | undefined =>
  bulk && `To send more than one, use ${bulk} with one per line (application/x-ndjson).`;

const jsonPatch = 'application/json-patch+json';

/**
 * Names the right media type if a patch has the shape of another kind. A client that is generated from the contract may
 * send every patch under the same type.
 *
 * @param accepted the media types of the operation
 */
export function namePatchType(
  refusal: Refusal,
  bytes: Uint8Array,
  sent: string,
  accepted: readonly string[],
): Refusal {
  if ('malformed' in refusal || !accepted.includes(jsonPatch)) return refusal;
  // The body is valid JSON, so its first visible ASCII character shows its type. A large one is not parsed again.
  const first = String.fromCharCode(bytes.find((byte) => byte > 0x20 && byte < 0x80) ?? 0);
  if (first === '[' && sent !== jsonPatch)
    return { ...refusal, detail: `The body is a list. Send a JSON Patch as ${jsonPatch}.` };
  if (first !== '{' || sent !== jsonPatch) return refusal;
  const detail =
    'The body is an object, but a JSON Patch is a list of operations. Send a partial plan as application/json, or a JSON Merge Patch as application/merge-patch+json.';
  return { ...refusal, detail };
}

/** @param findFurther returns the faults that no schema can describe */
export function toRefusalProblem(
  refusal: Refusal,
  findFurther = (): readonly Fault[] => [],
): HttpProblemError {
  if ('malformed' in refusal) return new HttpProblemError('malformed-body', { detail: refusal.malformed });
  const errors = [...refusal.faults, ...findFurther()];
  return new HttpProblemError('invalid-body', { detail: refusal.detail, errors });
}

export const tooLarge = (maxBytes: number): HttpProblemError =>
  new HttpProblemError('body-too-large', { detail: `The body exceeds ${maxBytes} bytes.` });

function jsonMessages(hint: string | undefined): JsonMessages {
  return {
    notUtf8,
    invalid(fault, text) {
      if (text === '') return 'The body is empty. Send JSON (RFC 8259).';
      if (fault === undefined) return 'The body is not valid JSON (RFC 8259).';
      const { line, column, problem, isAfterValue } = fault;
      const more = isAfterValue && hint !== undefined ? ` ${hint}` : '';
      return `The body is not valid JSON (RFC 8259): at line ${line}, column ${column}, ${problem}.${more}`;
    },
    ambiguous: ({ line, column, problem }) =>
      `The body is ambiguous: at line ${line}, column ${column}, ${problem}. Remove one of them.`,
  };
}

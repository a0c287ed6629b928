/** Streams the records of a `drugs.json`, as CMS specifies it in CMSgov/QHP-provider-formulary-APIs. */

import { beginningBytes, nameOtherFile } from '../../../files/drugs/other-files.ts';
import { type Chunks, peek, toUtf8 } from '../../../files/text/decode.ts';
import { splitJson } from '../../../files/text/split-json.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import type { Terms } from '../../rules/drugs/lists.ts';

/** A drug in 50,000 plans. */
const maxRecordBytes = 16 * 2 ** 20;
/** A small gzip file can unpack to a thousand times its size. */
const maxBytes = 8 * 2 ** 30;
const byteOrderMark = [0xef, 0xbb, 0xbf];
const isBlank = (byte: number): boolean => byte <= 0x20 || byteOrderMark.includes(byte);

/** One drug in one plan. */
export interface Row {
  /** Without a variant. Undefined if the row names no plan. */
  readonly planId: string | undefined;
  /** Empty if the row does not say; undefined if it is unreadable. */
  readonly years: readonly number[] | undefined;
  readonly terms: Terms;
}

export interface DrugRecord {
  /** Counted from 1. */
  readonly number: number;
  /** Undefined if it is unreadable, and so are the rows. */
  readonly rxcui: number | undefined;
  readonly rows: readonly Row[] | undefined;
}

/** @throws {ExplainedError} unless the text is a complete list of objects */
export async function* readRecords(source: Chunks): AsyncGenerator<DrugRecord, void, undefined> {
  let first: number | undefined;
  let last: number | undefined;
  async function* watch(): Chunks {
    const { beginning, whole } = await peek(toUtf8(source), (bytes) => bytes.length >= beginningBytes);
    const other = nameOtherFile(new TextDecoder().decode(beginning.subarray(0, beginningBytes)));
    let length = 0;
    for await (const chunk of whole) {
      if (other !== undefined) throw new ExplainedError(`it is ${other}`);
      length += chunk.length;
      if (length > maxBytes) throw new ExplainedError('it has more than 8 GiB of text');
      first ??= chunk.find((byte) => !isBlank(byte));
      last = chunk.findLast((byte) => !isBlank(byte)) ?? last;
      if (first === 0x3c) throw new ExplainedError('it is a web page, not JSON');
      if (first !== undefined && first !== 0x5b) throw new ExplainedError('it is not a JSON list');
      yield chunk;
    }
  }
  // Names are not used, so it does not matter if they are in another encoding.
  const decoder = new TextDecoder();
  for await (const { number, bytes } of splitJson(watch(), maxRecordBytes)) {
    if (bytes === undefined) throw new ExplainedError(`drug ${number} is larger than 16 MiB`);
    let record: unknown;
    try {
      record = JSON.parse(decoder.decode(bytes));
    } catch (cause) {
      throw new ExplainedError(`drug ${number} is cut off or is not valid JSON`, { cause });
    }
    const { rxnorm_id, plans } = toObject(record);
    yield {
      number,
      rxcui: readRxcui(rxnorm_id),
      rows: Array.isArray(plans) ? plans.map(readRow) : undefined,
    };
  }
  if (first === undefined) throw new ExplainedError('it is empty');
  if (last !== 0x5d) throw new ExplainedError('it is cut off before the end of its list');
}

/** Every value of JSON but null can be asked for any property. */
const toObject = (value: unknown) => (value ?? {}) as Readonly<Record<string, unknown>>;

const toText = (value: unknown): string =>
  typeof value === 'string' ? value.trim() : typeof value === 'number' ? String(value) : '';

export function readRxcui(value: unknown): number | undefined {
  const text = toText(value);
  return /^0*[1-9]\d{0,7}$/.test(text) ? Number(text) : undefined;
}

function readRow(value: unknown): Row {
  const row = toObject(value);
  const planId = toText(row['plan_id']).toUpperCase();
  const tier = toLabel(toText(row['drug_tier']));
  const terms: { -readonly [Name in keyof Terms]: Terms[Name] } = { tiers: tier === undefined ? [] : [tier] };
  const [prior, step, limit] = [row['prior_authorization'], row['step_therapy'], row['quantity_limit']].map(
    readFlag,
  );
  if (prior !== undefined) terms.needsPriorAuthorization = prior;
  if (step !== undefined) terms.needsStepTherapy = step;
  if (limit !== undefined) terms.hasQuantityLimit = limit;
  return {
    planId: (/^\w{14}-?0\d$/.test(planId) ? planId.slice(0, 14) : planId) || undefined,
    years: readYears(row['years']),
    terms,
  };
}

/** Returns a text as the API accepts it; undefined if it is empty. */
export function toLabel(text: string): string | undefined {
  if (/^[!-~]{1,256}$/.test(text)) return text;
  return (
    text
      .slice(0, 256)
      .replaceAll(/[\p{Cc}\p{Cs}\s]+/gu, ' ')
      .trim() || undefined
  );
}

function readFlag(value: unknown): boolean | undefined {
  if (typeof value === 'boolean') return value;
  const text = toText(value);
  return /^(?:true|yes|y)$/i.test(text) ? true : /^(?:false|no|n)$/i.test(text) ? false : undefined;
}

function readYears(value: unknown): number[] | undefined {
  const years = (Array.isArray(value) ? value : value == null ? [] : [value]).map(Number);
  return years.every((year) => Number.isInteger(year) && year >= 1900 && year <= 2999) ? years : undefined;
}

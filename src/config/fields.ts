import type { BlockList } from 'node:net';
import { parseNetworks } from '../lib/networks.ts';

/** Parses the text of a setting. */
export interface Field<Value> {
  /** Returns undefined for a text that is not allowed. */
  parse(text: string): Value | undefined;
  /** The allowed values, as the end of a sentence that begins with "must be". */
  readonly allowed: string;
  /**
   * Says what is wrong with a text that `parse` has refused, where `allowed` would not be enough to find the mistake.
   * Each line is printed after the setting's name, and must not quote a value.
   */
  listMistakes?(text: string): string[];
}

export const text: Field<string> = { parse: (value) => value, allowed: 'any text' };

/** Encodes each `%` that begins no escape. In a password, clients would fail to decode it. */
function encodePercent(value: string): string {
  return value.replaceAll(/%(?![0-9A-F]{2})/gi, '%25');
}

/** @param protocols the allowed ones, such as `http:` */
export function url(...protocols: string[]): Field<string> {
  const isAllowed = (value: string) => protocols.includes(URL.parse(value)?.protocol ?? '');
  return {
    parse: (value) => (isAllowed(value) ? encodePercent(value) : undefined),
    allowed: `a URL with ${listSchemes(protocols)}`,
  };
}

export function urls(...protocols: string[]): Field<readonly string[]> {
  const { parse } = url(...protocols);
  return {
    parse: (value) => parseList(value, parse),
    allowed: `URLs with ${listSchemes(protocols)}, separated by commas`,
  };
}

/** Addresses of Sentinels, whose default port is 26379. */
export const sentinels: Field<
  readonly { readonly host: string; readonly port: number; readonly password?: string }[]
> = {
  parse: (value) => parseList(value, parseSentinel),
  allowed: '`host:port` or `:password@host:port`, separated by commas, with passwords percent-encoded',
};

function parseSentinel(value: string) {
  const address = /^[^\s/?#]+$/.test(value) ? URL.parse(`redis://${encodePercent(value)}`) : null;
  if (!address?.hostname) return undefined;
  try {
    return {
      host: address.hostname.replace(/^\[(.*)\]$/, '$1'),
      port: Number(address.port || 26_379),
      ...(address.password && { password: decodeURIComponent(address.password) }),
    };
  } catch {
    // The password has an escape that is not UTF-8, such as `%ff`.
    return undefined;
  }
}

/** Parameters of a request, as the query of a URL. */
export const parameters: Field<URLSearchParams> = {
  parse(value) {
    const pairs = [...new URLSearchParams(value)];
    const isValid = pairs.every(([name, text]) => name !== '' && text !== '');
    return isValid ? new URLSearchParams(pairs) : undefined;
  },
  allowed: 'the query of a URL, such as `audience=https://planbase.example`',
};

export function integer(min: number, max: number): Field<number> {
  return {
    parse(value) {
      const number = /^\d+$/.test(value) ? Number(value) : Number.NaN;
      return number >= min && number <= max ? number : undefined;
    },
    allowed: `a whole number from ${min} to ${max}`,
  };
}

export const ratio: Field<number> = {
  parse(value) {
    const number = /^\d+(\.\d+)?$/.test(value) ? Number(value) : Number.NaN;
    return number <= 1 ? number : undefined;
  },
  allowed: 'a number from 0 to 1',
};

/** `none` is the empty list. */
export function integers(min: number, max: number): Field<readonly number[]> {
  const { parse } = integer(min, max);
  return {
    parse: (value) => (value === 'none' ? [] : parseList(value, parse)),
    allowed: `whole numbers from ${min} to ${max}, separated by commas, or \`none\``,
  };
}

/** `none` is the empty list. */
export const origins: Field<readonly string[]> = {
  parse: (value) => (value === 'none' ? [] : parseList(value, parseOrigin)),
  allowed: 'origins like `https://app.example`, separated by commas, or `none`',
};

/** Browsers write an origin in this one form (RFC 6454 §6.2). */
function parseOrigin(value: string): string | undefined {
  return /^https?:/.test(value) && URL.parse(value)?.origin === value ? value : undefined;
}

export const networks: Field<BlockList> = {
  parse: parseNetworks,
  allowed: 'IP addresses or networks like `10.0.0.0/8`, separated by commas',
};

export const organization: Field<string> = {
  parse: (value) => (/^\P{Cc}{1,255}$/u.test(value) ? value : undefined),
  allowed: 'the name of an organization',
};

export function choice<const Value extends string>(...values: readonly Value[]): Field<Value> {
  return {
    parse: (given) => values.find((value) => value === given),
    allowed: values.map((value) => `\`${value}\``).join(' or '),
  };
}

function listSchemes(protocols: readonly string[]): string {
  return protocols.map((protocol) => `\`${protocol}//\``).join(' or ');
}

/** Parses values that are separated by commas. Returns undefined if one of them is not allowed. */
function parseList<Value>(
  text: string,
  parse: (each: string) => Value | undefined,
): readonly Value[] | undefined {
  const values = text.split(',').map((each) => parse(each.trim()));
  return values.every((value) => value !== undefined) ? values : undefined;
}

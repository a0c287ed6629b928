import { type Field, url } from './fields.ts';

/** An issuer whose tokens are accepted, as `AUTH_ISSUERS` describes it. */
export interface Issuer {
  readonly issuer: string;
  /** The accepted audiences. Default: the value of `AUTH_AUDIENCE`. */
  readonly audiences?: readonly string[];
  /** The claim that names the organization. Default: the value of `AUTH_ORG_CLAIM`. */
  readonly orgClaim?: string;
  /** Maps a value of `orgClaim`, or a verified email address, to an organization. */
  readonly orgs: ReadonlyMap<string, string>;
  /** Whether a token that matches no entry of `orgs` is rejected. */
  readonly onlyListedOrgs?: boolean;
  /** The claim that lists the caller's roles. Default: `roles`. */
  readonly rolesClaim?: string;
  /** Maps a scope or role in a token to the scopes that it grants. The key `*` applies to every token. */
  readonly grants: ReadonlyMap<string, readonly string[]>;
}

/** An entry of `AUTH_ISSUERS`, as it is written. */
interface Entry {
  readonly issuer: string;
  readonly audience?: string | readonly string[];
  readonly orgClaim?: string;
  readonly orgs?: Readonly<Record<string, string>>;
  readonly onlyListedOrgs?: boolean;
  readonly rolesClaim?: string;
  readonly scopes?: Readonly<Record<string, string>>;
}

interface PropertyRule {
  accepts(value: unknown): boolean;
  /** The end of a sentence that begins with "must be". */
  readonly allowed: string;
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isMapOfTexts = (value: unknown) => isObject(value) && Object.values(value).every(isText);

const issuerUrl = url('http:', 'https:');
const exampleEntry = '{"issuer": "https://login.example"}';

const rules: Readonly<Record<keyof Entry, PropertyRule>> = {
  issuer: {
    accepts: (value) => isText(value) && issuerUrl.parse(value) !== undefined,
    allowed: 'a URL, such as "https://login.example"',
  },
  audience: {
    accepts: (value) => isText(value) || (Array.isArray(value) && value.length > 0 && value.every(isText)),
    allowed: 'a nonempty string, or a list of one or more such strings',
  },
  orgClaim: { accepts: isText, allowed: 'the name of a claim, such as "org"' },
  orgs: {
    accepts: isMapOfTexts,
    allowed: 'an object whose values are names of organizations, such as {"tenant-1": "example.com"}',
  },
  onlyListedOrgs: {
    accepts: (value) => typeof value === 'boolean',
    allowed: 'true or false, without quotation marks',
  },
  rolesClaim: { accepts: isText, allowed: 'the name of a claim, such as "roles"' },
  scopes: {
    accepts: isMapOfTexts,
    allowed:
      'an object whose values are scopes separated by spaces, such as {"editor": "plans:read plans:write"}',
  },
};

/** A JSON list of issuers. */
export const issuers: Field<readonly Issuer[]> = {
  parse: (text) => (listMistakes(text).length === 0 ? JSON.parse(text).map(toIssuer) : undefined),
  allowed: 'a JSON list of issuers',
  listMistakes,
};

function listMistakes(text: string): string[] {
  const expected = `must be a JSON list of issuers, such as [${exampleEntry}]`;
  let list: unknown;
  try {
    list = JSON.parse(text);
  } catch {
    // The parser's message is left out, because it quotes a part of the value.
    return [
      `${expected}, but is not valid JSON; check its commas, and that no shell has removed its double quotes`,
    ];
  }
  if (!Array.isArray(list)) return [`${expected}, with square brackets even around a single entry`];
  return list.flatMap((entry, index) => checkEntry(entry).map((mistake) => `entry ${index + 1}: ${mistake}`));
}

function checkEntry(entry: unknown): string[] {
  if (!isObject(entry)) return [`it must be an object, such as ${exampleEntry}`];
  const mistakes = 'issuer' in entry ? [] : [`"issuer" is missing, and must be ${rules.issuer.allowed}`];
  for (const [name, value] of Object.entries(entry)) {
    const rule = Object.entries(rules).find(([known]) => known === name)?.[1];
    if (rule === undefined)
      mistakes.push(
        `${JSON.stringify(name)} is unknown; the properties are ${Object.keys(rules).join(', ')}`,
      );
    else if (!rule.accepts(value)) mistakes.push(`"${name}" must be ${rule.allowed}`);
  }
  return mistakes;
}

function toIssuer(entry: Entry): Issuer {
  const { issuer, audience, orgClaim, orgs = {}, onlyListedOrgs, rolesClaim, scopes = {} } = entry;
  return {
    issuer,
    ...(audience !== undefined && { audiences: [audience].flat() }),
    ...(orgClaim !== undefined && { orgClaim }),
    orgs: new Map(Object.entries(orgs)),
    ...(onlyListedOrgs && { onlyListedOrgs }),
    ...(rolesClaim !== undefined && { rolesClaim }),
    grants: new Map(Object.entries(scopes).map(([name, granted]) => [name, granted.split(' ')])),
  };
}

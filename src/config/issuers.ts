import type { Field } from './fields.ts';

/** An issuer whose tokens are accepted, as `AUTH_ISSUERS` describes it. */
export interface Issuer {
  readonly issuer: string;
  /** Default: that of `AUTH_AUDIENCE`. */
  readonly audiences?: readonly string[];
  /** Default: that of `AUTH_ORG_CLAIM`. */
  readonly orgClaim?: string;
  /** Value of that claim, or verified address of a person → organization. */
  readonly orgs: ReadonlyMap<string, string>;
  /** Whether a token that matches no entry of `orgs` is rejected. */
  readonly onlyListedOrgs?: boolean;
  /** Default: `roles`. */
  readonly rolesClaim?: string;
  /** Scope or role in a token, or `*` for every token → the scopes that it grants. */
  readonly grants: ReadonlyMap<string, readonly string[]>;
}

const members = ['issuer', 'audience', 'orgClaim', 'orgs', 'onlyListedOrgs', 'rolesClaim', 'scopes'];

/** A JSON list of issuers. */
export const issuers: Field<readonly Issuer[]> = {
  parse(text) {
    try {
      const list: unknown = JSON.parse(text);
      return Array.isArray(list) ? list.map(toIssuer) : undefined;
    } catch {
      return undefined;
    }
  },
  allowed: 'a JSON list of issuers, as in [sign-in.md](../operate/sign-in.md#provider-properties)',
};

/** Throws if a member is unknown or has the wrong type. */
function toIssuer(given: Readonly<Record<string, unknown>>): Issuer {
  const unknown = Object.keys(given).find((name) => !members.includes(name));
  if (unknown !== undefined) throw new Error(`unknown member ${unknown}`);
  const { issuer, audience, orgClaim, orgs = {}, onlyListedOrgs = false, rolesClaim, scopes = {} } = given;
  if (!/^https?:$/.test(URL.parse(readText(issuer))?.protocol ?? '')) throw new Error('no URL');
  if (typeof onlyListedOrgs !== 'boolean') throw new Error('no boolean');
  return {
    issuer: readText(issuer),
    ...(audience !== undefined && { audiences: readList(audience) }),
    ...(orgClaim !== undefined && { orgClaim: readText(orgClaim) }),
    orgs: toTexts(orgs),
    ...(onlyListedOrgs && { onlyListedOrgs }),
    ...(rolesClaim !== undefined && { rolesClaim: readText(rolesClaim) }),
    grants: new Map([...toTexts(scopes)].map(([name, granted]) => [name, granted.split(' ')])),
  };
}

function toTexts(value: unknown): ReadonlyMap<string, string> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw new Error('no object');
  return new Map(Object.entries(value).map(([name, text]) => [name, readText(text)]));
}

/** Reads a text, or a list with at least one. */
function readList(value: unknown): readonly string[] {
  const [first, ...others] = [value].flat();
  return [readText(first), ...others.map(readText)];
}

function readText(value: unknown): string {
  if (typeof value !== 'string' || value === '') throw new Error('no text');
  return value;
}

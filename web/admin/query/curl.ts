import { toOrgHeaders } from '../../../packages/planbase-client/organization.ts';

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Returns the search as a shell command. It names `$TOKEN`, so that it can be shared. */
export function toCurl(apiUrl: string, body: string, path = '/v1/search', org?: string): string {
  const others = Object.entries(toOrgHeaders(org)).map(
    ([name, value]) => ` -H ${quote(`${name}: ${value}`)}`,
  );
  return `curl ${quote(apiUrl + path)} -H "Authorization: Bearer $TOKEN"${others.join('')} -H 'Content-Type: application/json' --data-raw ${quote(body)}`;
}

import { errors } from '@elastic/elasticsearch';
import { defaultPrefix } from '../names.ts';
import type { Search } from './client.ts';
import role from './role.json' with { type: 'json' };

/** Returns the Elasticsearch role that Planbase needs with this `NAME_PREFIX`. */
export function toRole(prefix: string): typeof role {
  const rename = (name: string) => name.replace(defaultPrefix, prefix);
  return { ...role, indices: role.indices.map((each) => ({ ...each, names: each.names.map(rename) })) };
}

/**
 * Lists the privileges of the role that the client lacks, such as `read on planbase-history`. Lists none if the cluster
 * has no security. Throws if it rejects the credentials.
 *
 * @param wanted the privileges to check; by default, those of the role
 */
export async function listMissingPrivileges(
  search: Search,
  wanted = toRole(search.names.scope),
): Promise<string[]> {
  const { cluster, indices } = wanted;
  try {
    const held = await search.security.hasPrivileges({ cluster, index: indices });
    return Object.entries({ 'the cluster': held.cluster, ...held.index }).flatMap(([target, privileges]) =>
      Object.entries(privileges).flatMap(([name, isHeld]) => (isHeld ? [] : [`${name} on ${target}`])),
    );
  } catch (error) {
    // Without security, the status is 400, 405, or 500, depending on the version.
    if (error instanceof errors.ResponseError && error.statusCode !== 401) return [];
    throw error;
  }
}

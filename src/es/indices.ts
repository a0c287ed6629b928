import { errors, type estypes } from '@elastic/elasticsearch';
import { isForbidden } from './access-errors.ts';
import type { Search } from './client.ts';
import { defaultCopies, noReplicas } from './copies.ts';

/** An index that is named like this store's indices, or any other index that the alias for plans points to. */
interface Index {
  /**
   * An index that was deleted and created again has another UUID. Undefined if Elasticsearch has created the index
   * automatically on a write: it lacks the mapping, so searches do not find its documents, and it counts as missing.
   */
  readonly uuid: string | undefined;
  /** Milliseconds since 1970, by the clock of the node that created it. */
  readonly createdMs: number;
  readonly hasAlias: boolean;
  /** Its number of replicas; while it is being filled, the number that it gets afterward. */
  readonly copies: number;
  /** Whether the index may be without replicas to speed up writes, because it is new or there is a backlog. */
  readonly isFilling: boolean;
  /** The id of the store to which it belongs, if it has one. */
  readonly store: string | undefined;
  /** The version of the stored data format; undefined if the index was created before formats had numbers. */
  readonly format: number | undefined;
}

/** Indices by name. */
export type Indices = ReadonlyMap<string, Index>;

const listedSettings = ['uuid', 'creation_date', 'number_of_replicas', 'auto_expand_replicas'];

/** Lists the indices of this store, including hidden ones, and those that have the alias. */
export async function listIndices(search: Search): Promise<Indices> {
  const { names } = search;
  const found = await search.indices.get({
    index: [`${names.plans}-*`, names.history, names.plans],
    filter_path: [
      ...listedSettings.map((name) => `*.settings.index.${name}`),
      '*.mappings._meta',
      '*.mappings.dynamic',
      '*.aliases',
    ],
    expand_wildcards: 'all',
    ignore_unavailable: true,
    allow_no_indices: true,
  });
  const indices = new Map<string, Index>();
  for (const [name, { settings, mappings, aliases = {} }] of Object.entries(found)) {
    const hasAlias = Object.hasOwn(aliases, names.plans);
    if (!hasAlias && name !== names.history && !names.isGeneration(name)) continue;
    const { store, format, isFilling: isLabeled, copies = defaultCopies } = mappings?._meta ?? {};
    const isFilling = isLabeled === true || settings?.index?.auto_expand_replicas === noReplicas;
    indices.set(name, {
      // Every version of Planbase creates strict mappings, so any other index counts as automatically created.
      uuid: mappings?.dynamic === 'strict' ? settings?.index?.uuid : undefined,
      createdMs: Number(settings?.index?.creation_date),
      hasAlias,
      copies: Number(isFilling ? copies : settings?.index?.number_of_replicas),
      isFilling,
      store: typeof store === 'string' ? store : undefined,
      format: typeof format === 'number' ? format : undefined,
    });
  }
  return indices;
}

/** Returns the names of the indices that have the alias. */
export function listAliased(indices: Indices): string[] {
  return [...indices].filter(([, { hasAlias }]) => hasAlias).map(([name]) => name);
}

/** Returns name and store id of each index that belongs to another store than `id`. */
export function listForeign(
  indices: Indices,
  id: string | undefined,
): (readonly [index: string, store: string])[] {
  return [...indices].flatMap(([name, { store }]) =>
    store === undefined || store === id ? [] : [[name, store] as const],
  );
}

/** Creates an index, unless it exists. */
export async function ensureIndex(search: Search, request: estypes.IndicesCreateRequest): Promise<void> {
  try {
    await search.indices.create(request);
  } catch (error) {
    const exists =
      error instanceof errors.ResponseError && error.message.includes('resource_already_exists_exception');
    if (!exists) throw error;
  }
}

/**
 * Forbids Elasticsearch to create an index of this store for a write, whatever `action.auto_create_index` says. This
 * needs an index template. The role in `role.json` lacks that privilege, because it would cover all templates. With
 * that role, this does nothing, and automatically created indices are replaced later.
 */
export async function forbidAutomaticIndices(search: Search): Promise<void> {
  const { scope, plans, history } = search.names;
  try {
    if (await search.indices.existsIndexTemplate({ name: scope })) return;
    await search.indices.putIndexTemplate({
      name: scope,
      index_patterns: [plans, `${plans}-*`, `${history}*`],
      allow_auto_create: false,
      // Outranks operators' templates. The patterns can overlap with those of a store with a longer name prefix, and
      // overlapping templates must differ in priority.
      priority: 1_000_000 + scope.length,
    });
  } catch (error) {
    if (!isForbidden(error)) throw error;
  }
}

import { isForbidden } from '../../es/access-errors.ts';
import type { Search } from '../../es/client.ts';
import { noReplicas } from '../../es/copies.ts';
import { outdatedPlans } from '../../es/indexed-fields.ts';
import { listAliased, listIndices } from '../../es/indices.ts';
import { Mappings } from '../../es/mappings.ts';
import { listMissingPrivileges } from '../../es/privileges.ts';
import { type Finding, isAtLeast, type Note, toCaOption } from './finding.ts';

const part = 'elasticsearch';
const minVersion = [7, 17] as const;

/** Returns a `curl` command for the operator that changes a setting in the cluster. */
type Put = (path: string, body: object) => string;

/**
 * Checks the cluster, and how its nodes suit the indices.
 *
 * @param url one of its nodes
 * @param hasApiKey whether `search` authenticates with an API key
 * @param caFile the file with private CAs, for the printed commands
 */
export async function checkElasticsearch(
  search: Search,
  url: string,
  hasApiKey: boolean,
  caFile?: string,
): Promise<(Finding | Note)[]> {
  const { origin, protocol, username } = new URL(url);
  const isSecured = hasApiKey || username !== '';
  // Check privileges first, because the other checks would mistake a forbidden index for a missing one.
  const missing = isSecured ? await listMissingPrivileges(search) : [];
  if (missing.length > 0) {
    const problem = `Planbase lacks these privileges: ${missing.join(', ')}.`;
    return [{ part, problem, fix: 'Grant the role in docs/operate/systemd.md#elasticsearch-privileges.' }];
  }
  const { version } = await search.info();
  if (!isAtLeast(version.number, minVersion)) {
    const problem = `Elasticsearch is ${version.number}, which Planbase does not support.`;
    return [{ part, problem, fix: 'Install Elasticsearch 7.17, 8, or 9.' }];
  }
  const { names } = search;
  const [settings, live, indices] = await Promise.all([
    readSettings(search),
    listIndices(search).then(listAliased),
    search.indices.getSettings({
      index: [names.plans, names.history],
      expand_wildcards: 'all',
      ignore_unavailable: true,
    }),
  ]);
  // The command uses the superuser `elastic`, because Planbase's own user may not change the cluster's settings.
  const curl = [
    'curl -X PUT',
    ...(isSecured ? ['-u elastic'] : []),
    ...(protocol === 'https:' ? toCaOption(caFile) : []),
  ].join(' ');
  const put: Put = (path, body) =>
    `${curl} ${origin}/${path} -H 'content-type: application/json' -d '${JSON.stringify(body)}'`;
  const found = await Promise.all([
    findKnownFaults(version.number),
    ...live.map((index) => checkMapping(search, index)),
    checkReplicas(search, indices, put),
    checkDisks(search, settings),
    findBlocks(settings, indices, put),
    checkAutomaticIndices(search, settings, put, live.length > 0),
  ]);
  return found.flat();
}

/**
 * Reports versions with the bug elastic/elasticsearch#158212: a rejected bulk request leaves some documents on the
 * primary shard alone. A consumer's retry then gets a conflict, and assumes that they are written.
 */
export function findKnownFaults(version: string): Finding[] {
  if (!/^9\.5\.[0-2]\b/.test(version)) return [];
  const problem = `Elasticsearch is ${version}. Versions 9.5.0 to 9.5.2 can leave documents off replicas, so searches may miss plans, and restarting a node may lose revisions.`;
  const fix =
    "Re-create the history's replicas first, then install 9.5.3 or later: docs/operate/upgrade.md#elasticsearch-950-to-952";
  return [{ part, problem, fix }];
}

async function checkMapping(search: Search, index: string): Promise<Finding[]> {
  const { own, difference } = await new Mappings(search).of(index);
  if (own) return checkOutdatedPlans(search, index);
  const problem = `${index} was built by another version of Planbase (${difference}), so this version's search consumers index no writes until it is rebuilt.`;
  const fix =
    'Unless a rebuild is under way, start a search consumer of this version, and run: planbase rebuild';
  return [{ part, problem, fix }];
}

async function checkOutdatedPlans(search: Search, index: string): Promise<Finding[]> {
  // An index whose shards are missing cannot be counted, which must not hide the findings that say why.
  const { count } = await search.count({ index, query: outdatedPlans }, { ignore: [503] });
  if (!count) return [];
  const problem = `An earlier version of Planbase has indexed ${count} of the plans in ${index}, so searches get 503.`;
  const fix =
    "This version's search consumers repair them. If that version's rebuild is unfinished, run: planbase rebuild --abandon";
  return [{ part, problem, fix }];
}

type Settings = (name: string) => string | undefined;
type Indices = Awaited<ReturnType<Search['indices']['getSettings']>>;

async function readSettings(search: Search): Promise<Settings> {
  const groups = await search.cluster.getSettings({ include_defaults: true, flat_settings: true });
  const { transient, persistent, defaults = {} } = groups;
  return (name) => {
    const value = transient[name] ?? persistent[name] ?? defaults[name];
    return value === undefined ? undefined : String(value);
  };
}

async function checkReplicas(search: Search, indices: Indices, put: Put): Promise<(Finding | Note)[]> {
  const { number_of_data_nodes: nodes } = await search.cluster.health();
  if (nodes === 1) {
    const note =
      'There is one node, so a disk failure loses the history. If you started more, they have not joined the cluster.';
    return [{ part, note }];
  }
  return Object.entries(indices).flatMap(([index, { settings }]): (Finding | Note)[] => {
    if (settings?.index?.auto_expand_replicas === noReplicas) {
      const problem = `The replicas of ${index} were dropped for a backlog, so losing a node interrupts searches until the index is refilled.`;
      const fix = 'They return when the backlog ends. To keep them in the future, set DROP_REPLICAS_AT=0.';
      return [{ part, problem, fix }];
    }
    const copies = Number(settings?.index?.number_of_replicas ?? 0) + 1;
    if (copies === 1 && index === search.names.history) {
      const more = { index: { number_of_replicas: Math.min(nodes - 1, 2) } };
      const note = `${index} has no replicas, so a disk failure loses revisions. To add them: ${put(`${index}/_settings`, more)}`;
      return [{ part, note }];
    }
    if (copies === 1) {
      const note = `${index} has no replicas, so losing a node interrupts searches. A new index gets them once it is filled.`;
      return [{ part, note }];
    }
    if (copies <= nodes) return [];
    const loss =
      index === search.names.history
        ? 'Revisions exist nowhere else'
        : 'Searches fail while a node with its only copy is down';
    const problem = `${index} should have ${copies} copies, but there are only ${nodes} data nodes. ${loss}.`;
    const fewer = { index: { number_of_replicas: nodes - 1 } };
    return [{ part, problem, fix: `Start more nodes, or accept this: ${put(`${index}/_settings`, fewer)}` }];
  });
}

/** Finds indices that take no writes, such as after a full disk. */
function findBlocks(settings: Settings, indices: Indices, put: Put): Finding[] {
  const findings: Finding[] = [];
  const add = (what: string, block: string, path: string, body: object) => {
    const problem = `${what} is blocking writes (${block}), so new writes do not become searchable.`;
    const fix = `If a disk is full, free up space. If the block remains: ${put(path, body)}`;
    findings.push({ part, problem, fix });
  };
  for (const name of ['read_only', 'read_only_allow_delete']) {
    const block = `cluster.blocks.${name}`;
    if (settings(block) === 'true')
      add('Elasticsearch', block, '_cluster/settings', {
        persistent: { [block]: null },
        transient: { [block]: null },
      });
  }
  for (const [index, { settings: own }] of Object.entries(indices)) {
    for (const [name, value] of Object.entries(own?.index?.blocks ?? {})) {
      const block = `index.blocks.${name}`;
      // Report only the blocks that refuse writes of documents. The others refuse reads or access to settings.
      if (String(value) === 'true' && /^(read_only|write)/.test(name))
        add(index, block, `${index}/_settings`, { [block]: null });
    }
  }
  return findings;
}

const disk = 'cluster.routing.allocation.disk';

async function checkDisks(search: Search, settings: Settings): Promise<Finding[]> {
  const watched = `${disk}.threshold_enabled`;
  if (settings(watched) === 'false') {
    const problem = 'Elasticsearch does not monitor disk space, so a full disk may damage indices.';
    return [{ part, problem, fix: `In elasticsearch.yml on each node: ${watched}: true` }];
  }
  const { nodes } = await search.nodes.stats({ metric: 'fs' });
  return Object.values(nodes).flatMap(({ name, fs }) => {
    const { total_in_bytes: total = 0, available_in_bytes: free = 0 } = fs?.total ?? {};
    const minFree = (level: string) =>
      toFreeBytes(
        total,
        settings(`${disk}.watermark.${level}`),
        settings(`${disk}.watermark.${level}.max_headroom`),
      );
    const toGb = (bytes: number) => `${(bytes / 2 ** 30).toFixed(1)} GB`;
    const [low, flood] = [minFree('low'), minFree('flood_stage')];
    if (total === 0 || free >= low) return [];
    const problem = `The disk on ${name} has ${toGb(free)} left. Below ${toGb(low)} it gets no more shards, and below ${toGb(flood)} its indices become read-only.`;
    const fix =
      'Enlarge the disk, or free up space on it. More nodes do not spread the history, which has one shard: ' +
      'see docs/operate/troubleshoot.md#elasticsearchs-disk-is-full';
    return [{ part, problem, fix }];
  });
}

/**
 * Returns how many bytes of a disk must be free for a watermark: a share of the disk that may be used, such as `85%` or
 * `0.85`, or free bytes, such as `500mb`.
 *
 * @param headroom caps the free space that a share requires, since Elasticsearch 8.5; `-1` for no cap
 */
export function toFreeBytes(total: number, watermark = '85%', headroom = '-1'): number {
  const share = /^([\d.]+)(%?)$/.exec(watermark);
  if (share === null) return toBytes(watermark);
  const free = total * (1 - Number(share[1]) / (share[2] === '' ? 1 : 100));
  return headroom === '-1' ? free : Math.min(free, toBytes(headroom));
}

/** Converts a size of Elasticsearch, such as `1.5gb`. */
function toBytes(size: string): number {
  const [, number, unit = ''] = /^([\d.]+)([kmgtp]?)b?$/i.exec(size) ?? [];
  return Number(number) * 1_024 ** ' kmgtp'.indexOf(unit.toLowerCase() || ' ');
}

/**
 * Checks that a write cannot auto-create a deleted index. Search consumers install an index template against that when
 * they start, unless they lack the privilege.
 */
export async function checkAutomaticIndices(
  search: Search,
  settings: Settings,
  put: Put,
  hasStarted: boolean,
): Promise<Finding[]> {
  const { scope } = search.names;
  const name = 'action.auto_create_index';
  const [first = ''] = (settings(name) ?? '').split(',');
  if (first === 'false' || first === `-${scope}-*`) return [];
  // In older versions of Elasticsearch, Planbase's role is not allowed to read templates.
  const hasTemplate = await search.indices.existsIndexTemplate({ name: scope }).catch((error: unknown) => {
    if (isForbidden(error)) return false;
    throw error;
  });
  if (hasTemplate) return [];
  const toCreateIt = { cluster: ['manage_index_templates'], indices: [] };
  if (!hasStarted && (await listMissingPrivileges(search, toCreateIt)).length === 0) return [];
  const problem =
    'A write to a deleted index may re-create it without its mapping, because no index template prevents that.';
  const value = { persistent: { [name]: `-${scope}-*,+*` } };
  return [{ part, problem, fix: put('_cluster/settings', value) }];
}

/**
 * The actions that Elasticsearch authorizes for each method of its client that Planbase calls. `role.ci.test.ts` asks
 * Elasticsearch whether the role allows them.
 */
export const actions = {
  // Only `erase`, whose credentials must also be able to delete revisions.
  bulk: ['indices:data/write/bulk'],
  clearScroll: ['indices:data/read/scroll/clear'],
  closePointInTime: ['indices:data/read/close_point_in_time'],
  'cluster.getSettings': ['cluster:monitor/settings', 'cluster:monitor/state'],
  'cluster.health': ['cluster:monitor/health'],
  count: ['indices:data/read/search'],
  get: ['indices:data/read/get'],
  'indices.create': ['indices:admin/create', 'indices:admin/aliases'],
  'indices.delete': ['indices:admin/delete'],
  'indices.exists': ['indices:admin/get'],
  'indices.flush': ['indices:admin/flush'],
  'indices.get': ['indices:admin/get'],
  'indices.getMapping': ['indices:admin/mappings/get'],
  'indices.getSettings': ['indices:monitor/settings/get'],
  'indices.putMapping': ['indices:admin/mapping/put'],
  'indices.putSettings': ['indices:admin/settings/update'],
  'indices.refresh': ['indices:admin/refresh'],
  'indices.stats': ['indices:monitor/stats'],
  'indices.updateAliases': ['indices:admin/aliases', 'indices:admin/delete'],
  info: ['cluster:monitor/main'],
  mget: ['indices:data/read/mget'],
  'nodes.stats': ['cluster:monitor/nodes/stats'],
  'tasks.list': ['cluster:monitor/tasks/lists'],
  openPointInTime: ['indices:data/read/open_point_in_time'],
  // Elasticsearch accepts this action if it is allowed on any index, and then checks its searches and writes.
  reindex: ['indices:data/write/reindex'],
  scroll: ['indices:data/read/scroll'],
  search: ['indices:data/read/search'],
  searchShards: ['indices:admin/shards/search_shards'],
  // Only bulks.
  'transport.request': ['indices:data/write/bulk', 'indices:data/write/index', 'indices:data/write/delete'],
  // These calls need no privilege, because their callers accept a 403.
  'indices.existsIndexTemplate': [],
  'indices.putIndexTemplate': [],
  // Everyone may.
  'security.hasPrivileges': [],
};

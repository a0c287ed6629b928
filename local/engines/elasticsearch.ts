import { join } from 'node:path';
import type { Instance } from '../instance.ts';
import { answersOk, type Part } from '../part.ts';
import { withLowPriority } from '../proc/priority.ts';
import { classArchive, elasticsearchHome } from './elasticsearch-home.ts';
import { findJava } from './java.ts';
import { asEngineUser, makeEngineFolder, writeEngineFile } from './user.ts';

type NodeName = Instance['nodes'][number];

const disk = 'cluster.routing.allocation.disk';

/**
 * Java's optimizing compiler halves the cost of indexing, but takes much CPU itself, and less inlining halves that. Higher
 * thresholds would save little more, and keep indexing and searches slow for longer.
 */
const inlineLess = ['-XX:MaxInlineLevel=6', '-XX:FreqInlineSize=100', '-XX:InlineSmallCode=800'];

const httpPort = (node: NodeName) => `${node}Http` as const;
const transportPort = (node: NodeName) => `${node}Transport` as const;

export function nodePart(instance: Instance, node: NodeName): Part {
  const command = nodeCommand(instance, node, [`-XX:SharedArchiveFile=${classArchive(instance)}`]);
  return {
    name: node,
    kind: 'engine',
    ports: [httpPort(node), transportPort(node)],
    // Three nodes with low priority get one normal share of the CPU. A single node does the work of all three.
    command: instance.nodes.length === 1 ? command : withLowPriority(command),
    env: nodeVariables(join(instance.engineFolder, node)),
    readyWithinMs: 120_000,
    stopWithinMs: 20_000,
    prepare: async () => prepareNode(instance, node, nodeSettings(instance, node)),
    // Returns 503 until the node has joined a cluster with a master.
    probe: (signal) =>
      answersOk(`http://127.0.0.1:${instance.ports[httpPort(node)]}/_cluster/health?timeout=1s`, signal),
  };
}

/** Returns the command of a node. Like Elasticsearch's own scripts, adds the Java options in `ES_JAVA_OPTS`. */
export function nodeCommand(instance: Instance, name: string, options: readonly string[]): string[] {
  const home = elasticsearchHome(instance);
  const folder = join(instance.engineFolder, name);
  return asEngineUser([
    findJava() ?? 'java',
    // 384 MB suffices for all tests and benchmarks. The serial collector suits three nodes on a few cores.
    '-Xms384m',
    '-Xmx384m',
    '-XX:+UseSerialGC',
    '-XX:+ExitOnOutOfMemoryError',
    // Tests index too little to repay the optimizing compiler.
    ...(process.env['NODE_ENV'] === 'test' ? ['-XX:TieredStopAtLevel=1'] : inlineLess),
    `-Djava.io.tmpdir=${join(folder, 'tmp')}`,
    // Elasticsearch 7 installs a security manager, which Java 17 allows only with this option.
    '-Djava.security.manager=allow',
    '--add-opens=java.base/java.io=ALL-UNNAMED',
    '-Dlog4j2.disable.jmx=true',
    '-Dlog4j.shutdownHookEnabled=false',
    `-Des.path.home=${home}`,
    `-Des.path.conf=${join(folder, 'config')}`,
    '-Des.distribution.flavor=oss',
    '-Des.distribution.type=unknown',
    '-Des.bundled_jdk=false',
    ...options,
    ...(process.env['ES_JAVA_OPTS']?.split(' ').filter(Boolean) ?? []),
    '-cp',
    join(home, 'lib', '*'),
    'org.elasticsearch.bootstrap.Elasticsearch',
  ]);
}

export function nodeVariables(folder: string): Record<string, string> {
  const temporary = join(folder, 'tmp');
  return { ES_TMPDIR: temporary, LIBFFI_TMPDIR: temporary, HOME: folder };
}

/** Creates the folders of a node and writes its settings. */
export function prepareNode(
  instance: Instance,
  name: string,
  settings: Readonly<Record<string, unknown>>,
): void {
  const folder = makeEngineFolder(instance, name, ['data', 'logs', 'config', 'tmp']);
  const folders = { 'path.data': join(folder, 'data'), 'path.logs': join(folder, 'logs') };
  writeEngineFile(join(folder, 'config', 'elasticsearch.yml'), toYaml({ ...settings, ...folders }));
  writeEngineFile(join(folder, 'config', 'log4j2.properties'), logging);
}

/** The settings of a node, without its folders. */
export function nodeSettings({ name, nodes, ports }: Instance, node: NodeName) {
  return {
    'cluster.name': `planbase-${name}`,
    'node.name': node,
    'network.host': '127.0.0.1',
    'http.port': ports[httpPort(node)],
    'transport.port': ports[transportPort(node)],
    'discovery.seed_hosts': nodes.map((each) => `127.0.0.1:${ports[transportPort(each)]}`),
    'cluster.initial_master_nodes': nodes,
    // The serial collector frees memory late. By default the breaker counts garbage, too, and rejects requests.
    'indices.breaker.total.use_real_memory': false,
    // The cache counts each query as a kilobyte, and ours may have two hundred.
    'indices.queries.cache.count': 200,
    ...(name === 'test'
      ? // Tests make indices read-only like a full disk, which Elasticsearch would end when it looks at the disk.
        { [`${disk}.threshold_enabled`]: false }
      : // Disks of workstations are often fuller than the default shares allow.
        {
          [`${disk}.watermark.low`]: '1gb',
          [`${disk}.watermark.high`]: '500mb',
          [`${disk}.watermark.flood_stage`]: '250mb',
        }),
  };
}

function toYaml(settings: Readonly<Record<string, unknown>>): string {
  // JSON is YAML.
  return Object.entries(settings)
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    .join('');
}

const logging = `status = error
appender.console.type = Console
appender.console.name = console
appender.console.layout.type = PatternLayout
appender.console.layout.pattern = [%d{ISO8601}][%-5p][%c{1.}] %m%n
rootLogger.level = info
rootLogger.appenderRef.console.ref = console
`;

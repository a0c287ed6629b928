import { join } from 'node:path';
import type { Instance } from '../instance.ts';
import { answersOk, type Part } from '../part.ts';
import { rabbitmqPassword } from '../secrets.ts';
import { asEngineUser, makeEngineFolder, writeEngineFile } from './user.ts';

/** `./dev test --engines` sets this to the folder with the scripts of another RabbitMQ than Debian's. */
export const rabbitmqFolderVariable = 'PLANBASE_RABBITMQ_FOLDER';

/** Returns the path of a script. Avoids the wrappers in /usr/sbin, which change the user and drop the environment. */
export function rabbitmqScript(name: 'rabbitmq-server' | 'rabbitmqctl'): string {
  return join(process.env[rabbitmqFolderVariable] || '/usr/lib/rabbitmq/bin', name);
}

/**
 * Starts the port mapper (epmd) in the node's session, so that both end together; Erlang would start it in a separate
 * session. `$0` is its port, and `$1` the script of the node.
 */
const start = `epmd -address 127.0.0.1 -port "$0" &
until epmd -port "$0" -names >/dev/null 2>&1; do sleep 0.05; done
exec "$1"`;

export function rabbitmqParts(instance: Instance): Part[] {
  const { ports } = instance;
  const folder = join(instance.engineFolder, 'rabbitmq');
  const management = `http://planbase:${rabbitmqPassword(instance)}@127.0.0.1:${ports.rabbitmqManagement}`;
  const configFile = join(folder, 'rabbitmq.conf');
  const pluginsFile = join(folder, 'enabled_plugins');
  const part: Part = {
    name: 'rabbitmq',
    kind: 'engine',
    ports: ['rabbitmq', 'rabbitmqManagement', 'rabbitmqMetrics', 'erlangDistribution', 'epmd'],
    command: asEngineUser(['sh', '-c', start, String(ports.epmd), rabbitmqScript('rabbitmq-server')]),
    env: {
      ...rabbitmqVariables(instance),
      HOME: folder,
      RABBITMQ_MNESIA_BASE: join(folder, 'mnesia'),
      RABBITMQ_LOG_BASE: join(folder, 'log'),
      RABBITMQ_CONFIG_FILE: configFile,
      RABBITMQ_CONF_ENV_FILE: '/dev/null',
      RABBITMQ_ENABLED_PLUGINS_FILE: pluginsFile,
      RABBITMQ_GENERATED_CONFIG_DIR: join(folder, 'generated'),
      RABBITMQ_PID_FILE: join(folder, 'pid'),
      // Makes the start script `exec` the node, so that signals reach the node itself.
      RUNNING_UNDER_SYSTEMD: 'true',
    },
    readyWithinMs: 90_000,
    stopWithinMs: 20_000,
    async prepare() {
      makeEngineFolder(instance, 'rabbitmq', ['mnesia', 'log', 'generated']);
      writeEngineFile(pluginsFile, rabbitmqPlugins);
      writeEngineFile(configFile, rabbitmqConfiguration(instance));
    },
    // The node opens this port last, when it has booted.
    probe: (signal) => answersOk(`${management}/api/health/checks/port-listener/${ports.rabbitmq}`, signal),
  };
  return [part];
}

/** Returns the variables of a node, without its folders. */
export function rabbitmqVariables({ name, ports }: Instance): Record<string, string> {
  return {
    LANG: 'C.UTF-8',
    RABBITMQ_NODENAME: `planbase-${name}@localhost`,
    RABBITMQ_NODE_PORT: String(ports.rabbitmq),
    RABBITMQ_NODE_IP_ADDRESS: '127.0.0.1',
    RABBITMQ_DIST_PORT: String(ports.erlangDistribution),
    ERL_EPMD_ADDRESS: '127.0.0.1',
    ERL_EPMD_PORT: String(ports.epmd),
    // Disable busy waiting: other processes share the cores.
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS:
      '-kernel inet_dist_use_interface {127,0,0,1} +sbwt none +sbwtdcpu none +sbwtdio none',
  };
}

export const rabbitmqPlugins = '[rabbitmq_management,rabbitmq_prometheus].\n';

/** Returns the content of rabbitmq.conf, which includes the password. */
export function rabbitmqConfiguration(instance: Instance): string {
  const { ports } = instance;
  const settings = {
    default_user: 'planbase',
    default_pass: rabbitmqPassword(instance),
    'management.tcp.ip': '127.0.0.1',
    'management.tcp.port': ports.rabbitmqManagement,
    'prometheus.tcp.ip': '127.0.0.1',
    'prometheus.tcp.port': ports.rabbitmqMetrics,
    'log.console': true,
    'log.console.level': 'info',
    'log.file': false,
  };
  return Object.entries(settings)
    .map(([name, value]) => `${name} = ${value}\n`)
    .join('');
}

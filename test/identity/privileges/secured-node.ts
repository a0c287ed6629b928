import { chmodSync, readFileSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { $ } from 'bun';
import { downloadJars } from '../../../local/engines/download-jars.ts';
import { findJava } from '../../../local/engines/java.ts';
import { asEngineUser } from '../../../local/engines/user.ts';
import { openInstance } from '../../../local/instance.ts';
import { joinField } from '../../../src/es/generated/mapping.ts';
import { atEnd, makeFolder } from '../../support/at-end.ts';
import { freePort } from '../../support/redis.ts';
import { until } from '../../support/until.ts';

/** Starts the node `es01` with the settings, secrets, and scripts of `compose/`. It is stopped `atEnd`. */
export async function startSecuredNode(prefix: string) {
  const folder = makeFolder();
  chmodSync(folder, 0o755);
  const repository = join(openInstance('test', process.env).cacheFolder, 'maven');
  const failure = 'Elasticsearch could not be downloaded from Maven Central.';
  await downloadJars({ pom: join(import.meta.dir, 'pom.xml'), folder, repository, failure });
  await $`unzip -q *.zip && rm *.zip && mv elasticsearch-* home`.cwd(folder);
  const home = join(folder, 'home');
  await addStandIns(home);
  const [port, transportPort] = [freePort(), freePort()];
  const url = `https://localhost:${port}`;
  const env = {
    PATH: `${home}/bin:${process.env['PATH']}`,
    ES_JAVA_HOME: resolve(realpathSync(findJava() ?? ''), '../..'),
    ES_JAVA_OPTS: '-Xms512m -Xmx512m -XX:TieredStopAtLevel=1',
    NAME_PREFIX: prefix,
  };
  /** Returns a script with this machine's paths instead of those in its container. */
  const readScript = (name: string) =>
    readFileSync(`compose/elasticsearch/${name}`, 'utf8')
      .replace(/^chown .*$/m, '')
      .replaceAll(' /certificates', ` ${home}/config/certificates`)
      .replaceAll('/run/secrets', `${folder}/secrets`)
      .replace('/instances.yml', $.escape(resolve('compose/elasticsearch/instances.yml')))
      .replace('/role.json', $.escape(resolve('src/es/role.json')))
      .replace('https://es01:9200/', `${url}/`);
  const runScript = (name: string) => $`bash -c ${readScript(name)}`.env({ ...env, TMPDIR: folder }).text();
  /** Runs an operator's commands. `exec` runs in the node's folder, and `up` runs the service elasticsearch-users. */
  const runInCompose = (commands: string) => {
    const docker = `docker() {
      case "$*" in
        'compose exec -T es01 '*) (cd home && "\${@:5}") ;;
        'compose up '*) bash -c "$USERS_SCRIPT" ;;
        *) return 1 ;;
      esac
    }`;
    const script = `${docker}\n${commands.replaceAll('https://es01:9200', url)}`;
    return $`bash -ec ${script}`
      .cwd(folder)
      .env({ ...env, USERS_SCRIPT: readScript('users.sh') })
      .text();
  };
  const readSecret = (name: string) => readFileSync(join(folder, 'secrets', name), 'utf8').trim();

  await $`cp compose/secrets.sh ${folder} && bash ${folder}/secrets.sh`;
  await runScript('certificates.sh');
  const password = readSecret('elastic_password');
  await $`elasticsearch-keystore add -xf bootstrap.password < ${Buffer.from(password)}`.env(env).quiet();
  const owner = await $`${asEngineUser(['id', '-u'])}`.text();
  await $`chown -R ${owner.trim()} ${home}`;

  const compose = readFileSync('compose/es-cluster.yml', 'utf8').replaceAll(/\$\{NAME_PREFIX.*?\}/g, prefix);
  const settings = Object.entries({
    ...Bun.YAML.parse(compose).services.es01.environment,
    'cluster.initial_master_nodes': 'es01',
    'discovery.seed_hosts': `127.0.0.1:${transportPort}`,
    'bootstrap.memory_lock': false,
    'http.port': port,
    'transport.port': transportPort,
    'cluster.routing.allocation.disk.watermark.low': '1gb',
    'cluster.routing.allocation.disk.watermark.high': '500mb',
    'cluster.routing.allocation.disk.watermark.flood_stage': '250mb',
  }).flatMap(([name, value]) => (name.includes('.') ? [`-E${name}=${value}`] : []));
  const node = Bun.spawn(asEngineUser([`${home}/bin/elasticsearch`, '--quiet', ...settings]), {
    cwd: home,
    env,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  atEnd(() => {
    node.kill();
    return node.exited;
  });

  const tls = { ca: readFileSync(`${home}/config/certificates/ca/ca.crt`) };
  const asAdmin = (method: string, path: string, body?: object) =>
    fetch(url + path, {
      method,
      tls,
      headers: { authorization: `Basic ${btoa(`elastic:${password}`)}`, 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  await until('Elasticsearch is ready', 180_000, async () => {
    if (node.exitCode !== null) throw new Error('Elasticsearch has exited');
    return (await asAdmin('GET', '/_cluster/health').catch(() => undefined))?.ok === true;
  });
  await runScript('users.sh');
  const { username, password: own } = new URL(readSecret('elasticsearch_urls').split(',')[0]);

  /** Elasticsearch's reasons for each 401 and 403. */
  const denials: string[] = [];
  // The distribution lacks the modules for joins and text analysis, so a proxy removes them from new indices, and lets
  // every child have a parent.
  const proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    idleTimeout: 60,
    async fetch(request) {
      const { method } = request;
      const { pathname, search } = new URL(request.url);
      const headers = new Headers(request.headers);
      for (const name of ['host', 'content-length']) headers.delete(name);
      const text = (await request.text()).replaceAll(
        /"has_parent":\{[^{]+\{"match_all":\{\}\}\}/g,
        '"match_all":{}',
      );
      const body = method === 'PUT' && text !== '' ? JSON.stringify(JSON.parse(text, withoutModules)) : text;
      const response = await fetch(url + pathname + search, { method, headers, tls, ...(body && { body }) });
      const answer = await response.text();
      if ([401, 403].includes(response.status) || answer.includes('security_exception'))
        denials.push(`${method} ${pathname} ${answer}`);
      // The API does not search a field that has another type than it expects.
      const restored = answer.replaceAll(`"${joinField}":{"type":"object"`, `"${joinField}":{"type":"join"`);
      return new Response(restored, response);
    },
  });
  atEnd(() => proxy.stop(true));
  return {
    url: proxy.url.origin,
    userUrl: `http://${username}:${own}@${proxy.url.host}`,
    asAdmin,
    denials,
    readSecret,
    runInCompose,
  };
}

async function addStandIns(home: string): Promise<void> {
  const [classes, module] = [join(home, '../classes'), join(home, 'modules/stand-ins')];
  const descriptor = readFileSync(
    join(home, 'modules/transport-netty4/plugin-descriptor.properties'),
    'utf8',
  );
  const versions = descriptor.match(/^(java\.|elasticsearch\.)?version=.*/gm);
  const lines = ['name=stand-ins', 'description=stand-ins', 'classname=StandIns', ...versions];
  await Bun.write(join(module, 'plugin-descriptor.properties'), lines.join('\n'));
  const jars = [...new Bun.Glob('lib/*.jar').scanSync({ cwd: home, absolute: true })].join(':');
  const source = join(import.meta.dir, 'StandIns.java');
  await $`${findJava()} -m jdk.compiler/com.sun.tools.javac.Main -proc:none -cp ${jars} -d ${classes} ${source}`;
  await $`${findJava()} -m jdk.jartool/sun.tools.jar.Main -cf ${module}/stand-ins.jar -C ${classes} .`;
}

function withoutModules(key: string, value) {
  if (key === 'analysis') return { normalizer: { alphabetical: { type: 'custom', filter: ['lowercase'] } } };
  if (key === 'analyzer' || key === 'search_analyzer') return undefined;
  return value?.type === 'join' ? { type: 'object', enabled: false } : value;
}

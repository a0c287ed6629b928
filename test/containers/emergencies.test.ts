import { afterAll, beforeAll, describe, expect, test } from 'bun:test';
import { parse } from 'yaml';
import { documented, readProgramBlock, readProgramParameters } from '../support/documented-issuers.ts';
import { readBlock, readCommand } from '../support/manual.ts';
import { until } from '../support/until.ts';
import { type Engine, startEngine } from './engine.ts';
import { type Installation, prepareInstallation, standIns, tar } from './installation.ts';

/*
 * An operator meets the manual's emergencies with the manual's own commands: first in the default installation, and then
 * in one with Redis replicas and three RabbitMQ nodes. Each test continues with the volumes of the one before it.
 */
const files = `es-cluster.yml:compose.yml:dev-issuer.yml:${standIns}`;
/** A file that only the image of the newer version has. */
const newerFile = 'examples/newer';
let engine: Engine;
let site: Installation;

beforeAll(async () => {
  engine = await startEngine(tar);
  site = await prepareInstallation(engine, { COMPOSE_FILE: files });
  await site.shell('ln -s /planbase /opt/planbase');
});
afterAll(() => engine?.stop());

const follow = (page: string, heading: string, words: string) => site.shell(readBlock(page, heading, words));
const verify = () => site.shell('docker compose run --rm cli verify');
const isQueueUsed = async () => (await verify()).includes('the write went through the queue');
const untilQueueIsUsed = () => until('a write goes through the queue', 180_000, isQueueUsed);

const restartRabbitmq = (service: string) =>
  site.shell(readCommand('troubleshoot', 'A queue has stalled', 'restart').replace('rabbitmq', service));

/** Empties RabbitMQ by the block after these words, and checks that its data is gone and the queue works again. */
async function emptyRabbitmq(words: string): Promise<void> {
  const control = (command: string) => site.shell(`docker compose exec -T rabbitmq rabbitmqctl ${command}`);
  await control('add_vhost leftover');
  await follow('troubleshoot', 'A queue has stalled', words);
  expect(await control('list_vhosts')).not.toContain('leftover');
  await untilQueueIsUsed();
}

/** Types a command in the shell that the manual opens for `redis-cli`. */
function typeInRedisShell(command: string): Promise<string> {
  const read = (words: string) => readCommand('compose', "Run doctor's commands", words);
  return site.shell(`${read('exec redis')} <<'TYPED'\n${read('REDISCLI_AUTH')}\n${command}\nTYPED`);
}

async function backUp(): Promise<void> {
  const createFolder = readCommand('compose', '4. Back up', 'install').replace('sudo ', '');
  await site.shell(`rm -rf /backups; ${createFolder}`);
  await site.shell(readBlock('compose', '4. Back up', 'run its command').split(' root ')[1]);
}

async function createPlan(): Promise<string> {
  const { status, body } = await site.write();
  expect(status).toBe(201);
  return JSON.parse(body).objectId;
}

async function rollBack(primary: string): Promise<void> {
  // The daily backup stands in for the one from before the upgrade.
  const read = (words: string) =>
    readBlock('upgrade', 'Go back by the backup', words).replace('before-upgrade', 'planbase');
  await site.shell(read('**With Compose,**'));
  await site.shell(read('Only if').replace(' redis ', ` ${primary} `));
}

/** Checks that the store and then the search have the first plan, and not the second. */
async function expectOnly(kept: string, lost: string): Promise<void> {
  const readStatus = async (id: string) => (await site.call(`/v1/plans/${id}`)).status;
  expect({ kept: await readStatus(kept), lost: await readStatus(lost) }).toEqual({ kept: 200, lost: 404 });
  await until('the search finds only the plan from the backup', 180_000, async () => {
    const query = { ids: { values: [kept, lost] } };
    const { body } = await site.call('/v1/elastic/plans/_search', '--json', JSON.stringify({ query }));
    const found = JSON.parse(body).hits?.hits.map((hit) => hit._id);
    return Bun.deepEquals(found, [kept]);
  });
  await untilQueueIsUsed();
}

test("a file of your own gives the program's parameters to the commands, and not to the API", async () => {
  const ofPeople = documented('Okta').AUTH_REQUEST_PARAMETERS;
  site.save('own.yml', readProgramBlock('Okta', 'With Compose'));
  site.set({ COMPOSE_FILE: `${files}:own.yml`, AUTH_REQUEST_PARAMETERS: `'${ofPeople}'` });
  const { api, cli } = parse(await site.shell('docker compose --profile cli config')).services;
  site.set({ COMPOSE_FILE: files, AUTH_REQUEST_PARAMETERS: '' });
  expect({
    api: api.environment.AUTH_REQUEST_PARAMETERS,
    cli: cli.environment.AUTH_REQUEST_PARAMETERS,
  }).toEqual({ api: ofPeople, cli: readProgramParameters('Okta') });
});

describe('the default installation', () => {
  beforeAll(() => site.shell('docker compose up -d --wait'));

  test('a copy of the secrets becomes readable for the containers, and for no other user', async () => {
    await site.shell('cp -r secrets /keep; rm -r secrets; umask 027; cp -r /keep secrets; chmod 755 secrets');
    await expect(verify()).rejects.toThrow('EACCES');
    await follow('compose', '4. Back up', 'correct its permissions');
    expect(await site.shell('stat --format %a secrets')).toBe('700\n');
    await untilQueueIsUsed();
  });

  test('a restart of RabbitMQ ends a stall', async () => {
    await site.shell(`
      docker compose exec -T rabbitmq rabbitmqctl eval 'supervisor:terminate_child(rabbit_sup, rabbit_fifo_dlx_sup).'
      docker compose exec -T rabbitmq rabbitmqctl delete_queue planbase.search`);
    expect(await isQueueUsed()).toBe(false);
    await restartRabbitmq('rabbitmq');
    await untilQueueIsUsed();
  });

  test('RabbitMQ is emptied, and has its user again', () => emptyRabbitmq('To empty it'));

  test('a rollback from a backup starts the old image, with the plans of the backup', async () => {
    const hasNewerImage = async () =>
      (await site.shell('docker compose exec -T api find examples')).includes(newerFile);
    const kept = await createPlan();
    await backUp();
    await site.shell(`touch ../${newerFile}`);
    await follow('upgrade', 'Upgrade with Compose', 'Then run this');
    expect(await hasNewerImage()).toBe(true);
    const lost = await createPlan();

    await site.shell(`rm ../${newerFile}`);
    await rollBack('redis');
    expect(await hasNewerImage()).toBe(false);
    await expectOnly(kept, lost);
  });

  test("the shell for redis-cli has Redis's password", async () => {
    expect(await typeInRedisShell('redis-cli ping')).toBe('PONG\n');
  });
});

describe('an installation with Redis replicas and three RabbitMQ nodes', () => {
  beforeAll(async () => {
    await site.shell('docker compose down --volumes');
    site.set({
      COMPOSE_FILE: `es-cluster.yml:compose.yml:dev-issuer.yml:redis-replicas.yml:rabbitmq-cluster.yml:${standIns}`,
    });
    await site.shell('docker compose up -d --wait');
  });

  test("RabbitMQ's nodes are restarted in turn, and emptied together", async () => {
    for (const service of ['rabbitmq', 'rabbitmq2', 'rabbitmq3']) {
      await restartRabbitmq(service);
      await until(`${service} is healthy`, 180_000, async () =>
        (await site.shell(`docker compose ps ${service}`)).includes('(healthy)'),
      );
    }
    await untilQueueIsUsed();
    await emptyRabbitmq('all three nodes');
  });

  test('a rollback from a backup works while another server is the primary', async () => {
    await site.failOver();
    const kept = await createPlan();
    await backUp();
    const lost = await createPlan();
    const command = readCommand('compose', "Run doctor's commands", 'role');
    const [role, primary] = (await typeInRedisShell(command)).split('\n');
    expect({ role, primary }).toEqual({ role: 'slave', primary: expect.stringMatching(/^redis[23]$/) });
    await rollBack(primary);
    await expectOnly(kept, lost);
  });
});

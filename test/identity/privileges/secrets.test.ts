import { expect, test } from 'bun:test';
import { readdirSync, readFileSync } from 'node:fs';
import { $ } from 'bun';
import { makeFolder } from '../../support/at-end.ts';
import { readBlock } from '../../support/manual.ts';

const toUrls = (user: string) => `${[1, 2, 3].map((node) => `https://${user}@es0${node}:9200`)}\n`;

/** Runs secrets.sh in an installation with these URLs or none, and returns its URLs afterward. */
async function rerun(urls?: string): Promise<string> {
  const folder = makeFolder();
  await Bun.write(`${folder}/secrets/elastic_password`, 'secret\n');
  if (urls !== undefined) await Bun.write(`${folder}/secrets/elasticsearch_urls`, urls);
  await $`cp compose/secrets.sh ${folder} && bash ${folder}/secrets.sh`.quiet();
  return Bun.file(`${folder}/secrets/elasticsearch_urls`).text();
}

test('secrets.sh gives Planbase a user of its own, once', async () => {
  const created = await rerun();
  expect(created).toBe(toUrls(/planbase:[\w-]{32}/.exec(created)?.[0]));
  expect(await rerun(created)).toBe(created);
});

test('secrets.sh keeps URLs that were edited', async () => {
  const edited = 'https://elastic:secret@search.example:9200\n';
  expect(await rerun(edited)).toBe(edited);
});

/** Returns a new installation's folder, and a function that runs commands there without Docker. */
async function install() {
  const folder = makeFolder();
  await $`cp compose/secrets.sh ${folder}`;
  const run = async (commands: string) =>
    (await $`bash -ec ${`docker() { :; }\n${commands}`}`.cwd(folder).quiet()).stderr.toString();
  const readAll = () =>
    Object.fromEntries(
      readdirSync(`${folder}/secrets`).map((name) => [
        name,
        readFileSync(`${folder}/secrets/${name}`, 'utf8'),
      ]),
    );
  expect(await run('./secrets.sh')).toBe('');
  return { run, readAll };
}

test.each([
  ['**Redis,**', ['redis.conf', 'redis_password', 'redis_sentinels', 'redis_url']],
  ['**RabbitMQ,**', ['rabbitmq.conf', 'rabbitmq_password', 'rabbitmq_url']],
  ['**Elasticsearch:**', ['elasticsearch_urls', 'kibana_password']],
])(
  "the manual's steps for %s leave its old password in no file, and change no other",
  async (words, files) => {
    const { run, readAll } = await install();
    const before = readAll();
    expect(await run(readBlock('maintain', 'Passwords with Compose', words))).toBe('');
    const after = readAll();
    expect(
      Object.keys(after)
        .filter((name) => after[name] !== before[name])
        .sort(),
    ).toEqual(files);
    for (const name of files) expect(JSON.stringify(after)).not.toContain(/[\w-]{32}/.exec(before[name])[0]);
  },
);

test('secrets.sh changes no file that was edited, and names those that lack their password', async () => {
  const { run, readAll } = await install();
  await run(`echo chosen-by-hand > secrets/redis_password
    echo redis://:chosen-by-hand@store.example > secrets/redis_url
    echo amqp://planbase:another@broker:5672 > secrets/rabbitmq_url`);
  const edited = readAll();
  const said = await run('./secrets.sh');
  expect(readAll()).toEqual(edited);
  expect(said.match(/^\S+/gm)).toEqual([
    'secrets/redis.conf',
    'secrets/redis_sentinels',
    'secrets/rabbitmq_url',
  ]);
  expect(said).not.toContain('chosen-by-hand');
});

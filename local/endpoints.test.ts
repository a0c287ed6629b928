import { afterAll, expect, test } from 'bun:test';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chooseAddresses, endpointVariables, toEndpoints } from './endpoints.ts';
import { openInstance } from './instance.ts';

const environment = {
  REDIS_URL: 'redis://elsewhere:6379',
  RABBITMQ_URL: 'amqp://elsewhere/',
  ELASTICSEARCH_URLS: 'http://a:9200,http://b:9200',
  AUTH_ISSUER: 'https://issuer.example',
};
const folder = mkdtempSync(join(tmpdir(), 'planbase-endpoints-'));
afterAll(() => rmSync(folder, { recursive: true }));
const open = (name: string) => {
  // Otherwise, the ports would be those of a running instance.
  const instance = openInstance(name, { PLANBASE_PORT_BASE: '17480' });
  return { ...instance, folder, secretFolder: join(folder, 'secrets') };
};

test('uses the external services of the environment', () => {
  const endpoints = toEndpoints(open('dev'), environment);
  expect(endpointVariables(endpoints)).toEqual({ ...environment, API_URL: 'http://127.0.0.1:17480' });
  expect([...endpoints.external].sort()).toEqual(['elasticsearch', 'issuer', 'rabbitmq', 'redis']);
});

test('the addresses that ./dev env prints are those of the instance itself', () => {
  const endpoints = toEndpoints(open('dev'), {});
  const printed = endpointVariables(endpoints);
  expect(toEndpoints(open('dev'), printed)).toEqual(endpoints);
  // A purge deletes the password.
  const earlier = { ...printed, RABBITMQ_URL: printed['RABBITMQ_URL']?.replace(/:[^:]+@/, ':earlier@') };
  expect(toEndpoints(open('dev'), earlier)).toEqual(endpoints);
});

test('a command uses the running instance, unless the environment names other engines', () => {
  const running = { REDIS_URL: 'redis://127.0.0.1:17482' };
  expect(chooseAddresses(open('dev'), {}, running)).toBe(running);
  expect(chooseAddresses(open('dev'), environment, running)).toMatchObject(environment);
});

test('the test instance uses an Elasticsearch that is named for tests', () => {
  const url = 'http://127.0.0.1:9201';
  const endpoints = toEndpoints(open('test'), { ...environment, PLANBASE_TEST_ELASTICSEARCH: url });
  expect([endpoints.elasticsearchUrls, [...endpoints.external]]).toEqual([[url], ['elasticsearch']]);
});

test('the test instance uses no other external services', () => {
  const endpoints = toEndpoints(open('test'), environment);
  expect(endpoints.redisUrl).toBe('redis://127.0.0.1:17582');
  expect(endpoints.elasticsearchUrls[2]).toBe('http://127.0.0.1:17592');
  expect(endpoints.external.size).toBe(0);
});

import { expect, test } from 'bun:test';
import { readConfig } from '../../src/config.ts';

const engines = {
  REDIS_URL: 'redis://127.0.0.1:6379',
  RABBITMQ_URL: 'amqp://127.0.0.1',
  ELASTICSEARCH_URLS: 'http://127.0.0.1:9200',
  AUTH_ISSUER: 'https://issuer.example',
};

test('a low memory limit halves the default of MARKET_BYTES, but not a given value', () => {
  const readWithin = (mib: number, env = {}) => readConfig({ ...engines, ...env }, [], mib * 1_048_576);
  expect([512, 1_536].map((mib) => readWithin(mib).marketBytes)).toEqual([134_217_728, 268_435_456]);
  expect(readWithin(512, { MARKET_BYTES: '268435456' }).marketBytes).toBe(268_435_456);
});

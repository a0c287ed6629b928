import { expect, test } from 'bun:test';
import { openInstance } from '../../local/instance.ts';
import { describeAddresses } from './up.ts';

test('the table of addresses hides the passwords of external engines', () => {
  const env = {
    REDIS_URL: 'redis://:secret@redis.example',
    RABBITMQ_URL: 'amqp://planbase:secret@rabbitmq.example',
    ELASTICSEARCH_URLS: 'https://elastic:secret@one.example,https://elastic:secret@two.example',
    AUTH_ISSUER: 'https://user:secret@issuer.example',
  };
  const text = describeAddresses(openInstance('dev', env), env);
  expect(text).toContain('https://elastic:***@one.example https://elastic:***@two.example');
  expect(text).not.toContain('secret');
});

import { expect, test } from 'bun:test';
import { openInstance } from '../../local/instance.ts';
import { describeAddresses, describeNextSteps } from './up.ts';

test('the next steps begin with the store (with quotes: false)', () => {
  const text = describeNextSteps('http://api.example', {}, false);
  expect(text).toMatch(/^Run the eight queries .* console --examples\n/);
  expect(text).not.toContain('/v1/quotes');
});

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

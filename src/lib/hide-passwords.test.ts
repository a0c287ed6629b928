import { expect, test } from 'bun:test';
import { hidePasswords } from './hide-passwords.ts';

test.each([
  ['redis://:secret@host:6379/0', 'redis://:***@host:6379/0'],
  ['https://a:se,cret@one:9200,https://a:s@c:t@two', 'https://a:***@one:9200,https://a:***@two'],
  ['amqp://me@example.com:secret@host failed', 'amqp://me@example.com:***@host failed'],
  ['{"url":"http://a:se\\"cret@host"}', '{"url":"http://a:***@host"}'],
])('hides the password in %s', (text, hidden) => {
  expect(hidePasswords(text)).toBe(hidden);
});

test.each(['http://host:9200/a@b', '{"url":"http://host:80","actor":"a@b"}'])(
  'hidePasswords does not change %s, which has no password',
  (text) => {
    expect(hidePasswords(text)).toBe(text);
  },
);

test('a log line has no password, whichever property holds it', () => {
  const script = `
    const { createLogger } = await import('${import.meta.dir}/log.ts');
    createLogger('api', 'info').error({ err: new Error('redis://:secret@host') }, 'amqp://a:secret@host');`;
  const line = `${Bun.spawnSync([process.execPath, '-e', script]).stdout}`;
  expect(JSON.parse(line).msg).toBe('amqp://a:***@host');
  expect(line).not.toContain('secret');
});

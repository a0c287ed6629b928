import { expect, test } from 'bun:test';
import { parseNetworks } from './networks.ts';

test.each(['proxy.example', '10.0.0.0/33', '10.0.0.0/', '10.0.0.1,'])('%s is no list of networks', (text) => {
  expect(parseNetworks(text)).toBeUndefined();
});

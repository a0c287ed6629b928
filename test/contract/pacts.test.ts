import { describe, expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { comparePacts, expectCurrentPacts } from './pact-files.ts';

const committed = 'contracts/pacts';

describe('the pacts', () => {
  test('are up to date', () => {
    expectCurrentPacts(committed, './contracts/consumers');
  });

  test('match the contract', async () => {
    expect(await comparePacts(committed, readFileSync('openapi.yaml', 'utf8'))).toEqual([]);
  });

  test('fail when the contract loses what a consumer uses', async () => {
    let contract = readFileSync('openapi.yaml', 'utf8');
    for (const [from, to] of [
      ['name: copayMax', 'name: copayMost'],
      ['name: Idempotency-Key', 'name: Repeat-Key'],
      ['planType: { type: string }', 'planKind: { type: string }'],
    ] as const) {
      expect(contract).toContain(from);
      contract = contract.replaceAll(from, to);
    }
    const found = (await comparePacts(committed, contract)).join('\n');
    for (const lost of ['copayMax', 'idempotency-key', 'planType']) expect(found).toContain(lost);
  });
});

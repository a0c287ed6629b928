import { describe, expect, test } from 'bun:test';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Comparator } from '@pactflow/openapi-pact-comparator';
import { parse } from 'yaml';
import { makeFolder } from '../support/at-end.ts';

const committed = 'contracts/pacts';
const written = makeFolder();

function readPacts(folder: string): Record<string, unknown> {
  return Object.fromEntries(
    readdirSync(folder)
      .sort()
      .map((file) => [file, JSON.parse(readFileSync(join(folder, file), 'utf8'))]),
  );
}

/**
 * Returns the differences between the HTTP pacts and the contract, one per line. Unknown names are differences, too.
 */
async function findings(contract: string): Promise<string[]> {
  const oas = parse(contract);
  // In a response, the comparator reads `additionalProperties: true` as false, so these maps could only be empty. An empty
  // schema means the same as true, and is kept.
  const { PlanSearchHit, PlanSearchResult } = oas.components.schemas;
  PlanSearchHit.properties._source.additionalProperties = {};
  PlanSearchResult.properties.aggregations.additionalProperties = {};
  const comparator = new Comparator({ oas });
  const found: string[] = [];
  for (const [file, pact] of Object.entries(readPacts(committed))) {
    if (!JSON.stringify(pact).includes('"Synchronous/HTTP"')) continue;
    for await (const { type, code, message } of comparator.compare(pact as never)) {
      found.push(`${file}: ${type} ${code}: ${message}`);
    }
  }
  return found;
}

describe('the pacts', () => {
  test('are up to date', () => {
    const run = Bun.spawnSync(
      [process.execPath, 'test', '--path-ignore-patterns=none', './contracts/consumers'],
      {
        env: { ...process.env, PACT_DO_NOT_TRACK: 'true', PACT_FOLDER: written },
      },
    );
    expect(run.success, `${run.stderr}`).toBe(true);
    expect(readPacts(written), 'run `npm run pacts` and commit what it writes').toEqual(readPacts(committed));
  });

  test('match the contract', async () => {
    expect(await findings(readFileSync('openapi.yaml', 'utf8'))).toEqual([]);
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
    const found = (await findings(contract)).join('\n');
    for (const lost of ['copayMax', 'idempotency-key', 'planType']) expect(found).toContain(lost);
  });
});

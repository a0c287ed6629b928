import { expect } from 'bun:test';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Comparator } from '@pactflow/openapi-pact-comparator';
import { parse } from 'yaml';
import { makeFolder } from '../support/at-end.ts';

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
export async function comparePacts(committed: string, contract: string): Promise<string[]> {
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

/** Runs the tests of consumers, and expects them to write the pacts that are in the folder `committed`. */
export function expectCurrentPacts(committed: string, consumers: string): void {
  const written = makeFolder();
  const run = Bun.spawnSync([process.execPath, 'test', '--path-ignore-patterns=none', consumers], {
    env: { ...process.env, PACT_DO_NOT_TRACK: 'true', PACT_FOLDER: written },
  });
  expect(run.success, `${run.stderr}`).toBe(true);
  expect(readPacts(written), 'run `npm run pacts` and commit what it writes').toEqual(readPacts(committed));
}

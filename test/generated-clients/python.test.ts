import { expect, test } from 'bun:test';
import { basename, join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { makeFolder } from '../support/at-end.ts';
import { api, token } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { releases } from '../upgrade/releases.ts';

const tools = process.env['PYTHON_TOOLS'];
if (tools === undefined)
  throw new Error('These tests need Python tools: run them by ./dev test generated-clients.');

const top = makeFolder();

const released = [
  ['the last release', `contracts/released/${releases.at(-1).commit}.yaml`],
  ['this version', 'openapi.yaml'],
];
const program = 'test/generated-clients/use_client.py';

test.each(released)(
  'a Python client that is generated from the contract of %s works',
  async (_, contract = '') => {
    const folder = join(top, basename(contract));
    const env = {
      PATH: `${tools}:${process.env['PATH']}`,
      PYTHONDONTWRITEBYTECODE: '1',
      PYTHONPATH: folder,
      API_URL: api,
      TOKEN: await token(),
      PLAN: JSON.stringify(planNumber(unique())),
    };
    const files = ['--path', contract, '--output-path', join(folder, 'planbase_client')];
    const options = [
      '--config',
      'test/generated-clients/python-client.yml',
      '--meta',
      'none',
      '--fail-on-warning',
    ];
    await runCommand([`${tools}/openapi-python-client`, 'generate', ...files, ...options], { env });
    expect(await runCommand([`${tools}/python`, program], { env })).toEndWith('deleted, gone\n');
  },
);

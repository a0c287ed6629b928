import { expect, test } from 'bun:test';
import { basename, join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { makeFolder } from '../../test/support/at-end.ts';
import { api, token } from '../../test/support/planbase.ts';
import { planNumber, unique } from '../../test/support/plans.ts';
import { listSince } from '../../test/upgrade/releases.ts';

const tools = process.env['PYTHON_TOOLS'];
if (tools === undefined)
  throw new Error('These tests need Python tools: run them by ./dev test released-clients.');

const top = makeFolder();

/** Programs that users have written for released versions. They never change, and every later version serves them. */
const released = [
  ['35fe549', 'contracts/released/35fe549.yaml', 'contracts/released/use_client_35fe549.py'],
  ...listSince('91b6455').map(({ name, commit }) => [
    name,
    `contracts/released/${commit}.yaml`,
    'contracts/released/use_client_91b6455.py',
  ]),
  ['this version', 'openapi.yaml', 'contracts/released/use_client_91b6455.py'],
];

test.each(released)(
  'a Python client that is generated from the contract of %s works',
  async (_, contract = '', program = '') => {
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
      'contracts/released/python-client.yml',
      '--meta',
      'none',
      '--fail-on-warning',
    ];
    await runCommand([`${tools}/openapi-python-client`, 'generate', ...files, ...options], { env });
    expect(await runCommand([`${tools}/python`, program], { env })).toEndWith('deleted, gone\n');
  },
);

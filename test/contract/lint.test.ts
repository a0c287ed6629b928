import { expect, test } from 'bun:test';
import { parseDocument, visit } from 'yaml';

test('the contract has no linter findings', () => {
  const command = ['node_modules/.bin/redocly', 'lint', 'openapi.yaml', '--config', 'contracts/redocly.yaml'];
  const { stdout, stderr } = Bun.spawnSync([...command, '--format', 'json'], {
    env: { ...process.env, REDOCLY_TELEMETRY: 'off', REDOCLY_SUPPRESS_UPDATE_NOTICE: 'true' },
  });
  if (stdout.length === 0) throw new Error(`the linter failed: ${stderr}`);
  expect(JSON.parse(`${stdout}`)).toMatchObject({ totals: { errors: 0, warnings: 0 }, problems: [] });
});

test("the contract has at most 50 YAML aliases, which is the limit of OpenAPI Generator's parser", async () => {
  let aliases = 0;
  visit(parseDocument(await Bun.file('openapi.yaml').text()), {
    Alias() {
      aliases++;
    },
  });
  expect(aliases).toBeWithin(1, 51);
});

const contract = await Bun.file('src/routes/generated/openapi.json').text();

test('every number has a format or a small maximum, by which clients in Java, C# and Go choose its type', () => {
  const unclear: string[] = [];
  JSON.parse(contract, (name, value) => {
    const { type, format, maximum = 2 ** 31, enum: values, const: constant } = value ?? {};
    const isSmall = type === 'integer' && (maximum < 2 ** 31 || (values ?? constant) !== undefined);
    if (name !== 'x-index' && /^(integer|number)$/.test(type) && format === undefined && !isSmall)
      unclear.push(name);
    return value;
  });
  expect(unclear).toEqual([]);
});

test("no schema has a name that a client in Go gives to another schema's constructor or wrapper", () => {
  const names = Object.keys(JSON.parse(contract).components.schemas);
  const taken = names.flatMap((name) => [`New${name}`, `New${name}WithDefaults`, `Nullable${name}`]);
  expect(names.filter((name) => taken.includes(name))).toEqual([]);
});

import { expect, test } from 'bun:test';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { compileChecks, generateLibrary, importChecks } from './library.ts';

const files = await generateLibrary();
const { checkBook = () => [] } = await importChecks(files.get('routes/validators.js') ?? '');

const book = { isbn: '123', title: 'A' };
const surplus =
  'is not an allowed property; allowed properties are isbn, title, subtitle, pages, published, language, extent, chapters';

test.each<[string, unknown, string[]]>([
  ['accept valid values', { ...book, subtitle: null, extent: 3, published: '2024-02-29' }, []],
  [
    'report all errors with their JSON pointers',
    { isbn: 'abc', pages: 0, published: '2023-02-29', chapters: [{ id: 'x' }, { id: 7, heading: 'a' }] },
    [
      '/chapters/1/heading must have at least 2 characters',
      '/chapters/1/id must be a string',
      '/isbn must be digits or X',
      '/pages must be >= 1',
      '/published must be a valid date',
      '/title is required',
    ],
  ],
  [
    'never show regular expressions or values of the client',
    {
      isbn: '1'.repeat(14),
      title: '\uD83D',
      subtitle: ['secret'],
      extent: 'secret',
      published: '0000-01-01',
    },
    [
      '/extent must be exactly one of pages, a number of volumes',
      '/isbn must have at most 13 characters',
      '/published has an invalid format',
      '/subtitle must be a string or null',
      '/title has an invalid format',
    ],
  ],
  [
    'report unknown properties by an escaped, shortened pointer, with the allowed ones',
    JSON.parse(`{"isbn":"1","title":"A","a/b~c":1,"__proto__":1,"${'x'.repeat(200)}":1}`),
    [`/__proto__ ${surplus}`, `/a~1b~0c ${surplus}`, `/${'x'.repeat(128)}… ${surplus}`],
  ],
  [
    'report one error for an empty text',
    { ...book, isbn: '' },
    ['/isbn must not be empty; omit it if it has no value'],
  ],
  [
    'skip the items of a list that is too long',
    { ...book, chapters: Array(51).fill(1) },
    ['/chapters must have at most 50 items'],
  ],
])('generated validators %s', (_, value, faults) => {
  expect(checkBook(value).sort()).toEqual(faults);
});

test('validators add each error in one line, without its place in the schema', () => {
  const code = files.get('routes/validators.js');
  expect(code).toContain('errors = (vErrors ??= []).push({ instancePath');
  expect(code).not.toMatch(/schemaPath|const err\d/);
});

const text = { type: 'string' };
const operation = (op: object, ...more: string[]) => ({
  type: 'object',
  required: ['op', 'path', ...more],
  properties: { op, path: text, ...Object.fromEntries(more.map((name) => [name, text])) },
});
const branches = [
  { title: 'set', ...operation({ enum: ['add', 'replace'] }, 'value') },
  { title: 'remove', ...operation({ const: 'remove' }) },
  { title: 'move', ...operation({ enum: ['move', 'copy'] }, 'from') },
];
const item = { title: 'one', type: 'object', required: ['id'], properties: { id: text } };
const alike = ['left', 'right'].map((title) => ({ title, type: 'object', required: [title] }));
const days = [
  { title: 'a day', type: 'string', pattern: '^[0-9]{2}$' },
  { title: 'a month', type: 'string', pattern: '^[a-z]{3}$' },
];
const around = (choice: object) => ({ type: 'object', properties: { first: text, choice, last: text } });
const checks = await compileChecks({
  anyOf: around({ anyOf: branches }),
  oneOf: around({ oneOf: branches }),
  list: { type: 'array', items: { anyOf: branches } },
  itemOrList: { anyOf: [item, { title: 'several', type: 'array', items: item }] },
  days: { anyOf: days },
  any: { anyOf: alike },
  one: { oneOf: alike },
  closed: {
    type: 'object',
    additionalProperties: false,
    required: ['a', 'b', 'c'],
    properties: { a: {}, b: {}, c: {} },
  },
});

const constants = '"add", "replace", "remove", "move", "copy"';
test.each<[string, unknown, string[]]>([
  ['accepts a value that matches one branch', { op: 'remove', path: '' }, []],
  [
    'reports errors of the branch with the matching constant',
    { op: 'copy', path: 1, from: 2 },
    ['/choice/path must be a string', '/choice/from must be a string'],
  ],
  [
    'lists the constants of all branches if none matches',
    { op: 'merge', path: '' },
    [`/choice/op must be one of ${constants}`],
  ],
  [
    'reports errors of the closest branch if the constant is missing',
    { path: '' },
    ['/choice/op is required'],
  ],
  ['reports the type that all branches require', 'remove', ['/choice must be an object']],
])('the validator of anyOf or oneOf %s', (_, choice, faults) => {
  // The errors before and after the choice remain.
  const all = ['/first must be a string', ...faults, '/last must be a string'];
  for (const name of ['anyOf', 'oneOf']) expect(checks[name]?.({ first: 1, choice, last: 1 })).toEqual(all);
});

test.each<[string, string, unknown, string[]]>([
  ['errors of list items', 'itemOrList', [{ id: 'a' }, { id: 1 }], ['/1/id must be a string']],
  ['the titles of a choice of texts', 'days', 'x', [' must be a day or a month']],
  ['the titles if no branch is closest', 'any', {}, [' must be left or right']],
  ['that several branches match', 'one', { left: 1, right: 1 }, [' must be exactly one of left, right']],
  [
    'one error for an object with only unknown properties',
    'closed',
    { resourceType: 'InsurancePlan', id: '1' },
    [' has none of the expected properties: a, b, c'],
  ],
  [
    'each error of an object with a known property',
    'closed',
    { a: 1, id: '1' },
    ['/b is required', '/c is required', '/id is not an allowed property; allowed properties are a, b, c'],
  ],
  ['each error of an empty object', 'closed', {}, ['/a is required', '/b is required', '/c is required']],
])('a generated validator reports %s', (_, name, value, faults) => {
  expect(checks[name]?.(value)).toEqual(faults);
});

test('validates many invalid choices, and summarises all errors after the first thousand', () => {
  // If the time were quadratic, this would take minutes.
  const faults = checks['list']?.(Array.from({ length: 200_000 }, () => ({ op: 'replace' }))) ?? [];
  expect([faults.length, faults.at(-1)]).toEqual([1_001, ' has 399000 more errors']);
});

test('the exported JSON Schema of a message accepts the same as its validator', async () => {
  const { checkReturned } = await importChecks(files.get('messages/validators.js') ?? '');
  const isValid = new Ajv2020().compile(JSON.parse(files.get('messages/returned.schema.json') ?? ''));
  const values = [
    { book: '123' },
    { book: '123', late: true, more: 1 },
    {},
    { book: '' },
    { book: '1', late: 1 },
  ];
  expect(values.map((value) => isValid(value))).toEqual([true, true, false, false, false]);
  expect(values.map((value) => checkReturned?.(value).length === 0)).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
});

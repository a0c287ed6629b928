import { expect, test } from 'bun:test';
import { findMisfits } from './misfits.ts';
import { toRequiredCustom } from './placeholders.ts';

const requiring = (field) => ({
  type: 'object',
  required: ['field'],
  properties: { field, optional: { type: 'string' } },
});

test.each([
  [{ type: 'string' }, 'test'],
  [{ type: 'string', minLength: 6 }, 'test--'],
  [{ type: 'string', maxLength: 2 }, 'te'],
  [{ type: 'string', enum: ['', 'Draft'] }, 'Draft'],
  [{ type: 'string', format: 'date' }, '2000-01-01'],
  [{ type: 'string', format: 'date-time' }, '2000-01-01T00:00:00Z'],
  [{ type: 'number' }, 0],
  [{ type: 'number', minimum: 0.5 }, 0.5],
  [{ type: 'integer', minimum: 0.5 }, 1],
  [{ type: 'integer', maximum: -0.5 }, -1],
  [{ type: 'integer', enum: [30, 60] }, 30],
  [{ type: 'boolean' }, false],
  [{ type: 'object' }, {}],
  [{ type: 'array' }, []],
  [{ type: 'array', minItems: 1 }, ['test']],
  [{ type: 'array', minItems: 2, items: requiring({ type: 'number' }) }, [{ field: 0 }, { field: 0 }]],
])('a required %j gets %j, which fits', (field, value) => {
  const plan = toRequiredCustom(requiring(field));
  expect(plan).toEqual({ custom: { field: value } });
  expect(findMisfits(plan, { plan: requiring(field) })).toEqual([]);
});

test.each([undefined, { type: 'object' }, { type: 'object', required: [] }])('%j adds nothing', (schema) => {
  expect(toRequiredCustom(schema)).toEqual({});
});

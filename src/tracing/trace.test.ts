import { describe, expect, test } from 'bun:test';
import { beginRequest, readTraceId } from './trace.ts';

const readTrace = (header: string | null) => beginRequest(header, 0).traceparent;

const id = '4bf92f3577b34da6a3ce929d0e0e4736';
const valid = `00-${id}-00f067aa0ba902b7-01`;

describe('a traceparent', () => {
  test('is kept if it is valid, and contains the trace id', () => {
    expect(readTrace(valid)).toBe(valid);
    expect(readTraceId(valid)).toBe(id);
  });

  test('of a later version is reduced to the known fields', () => {
    expect(readTrace(`cc-${id}-00f067aa0ba902b7-01-more`)).toBe(valid);
  });

  test.each([
    null,
    '',
    'nonsense',
    `ff-${id}-00f067aa0ba902b7-01`,
    `${valid}-more`,
    valid.toUpperCase(),
    `00-${'0'.repeat(32)}-00f067aa0ba902b7-01`,
    `00-${id}-${'0'.repeat(16)}-01`,
  ])('is created if it is missing or invalid: %p', (header) => {
    const created = readTrace(header);
    expect(created).toMatch(/^00-[0-9a-f]{32}-[0-9a-f]{16}-00$/);
    expect(created).not.toContain(id);
  });

  test('is unique when created', () => {
    expect(new Set(Array.from({ length: 5000 }, () => readTrace(null))).size).toBe(5000);
  });
});

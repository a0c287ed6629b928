import { expect, spyOn, test } from 'bun:test';
import { qualify, toDocumentId } from '../keys.ts';
import { AuditReport } from './audit-report.ts';

test('a finding names its object by the ID, even if the _id is packed', async () => {
  const id = '😀'.repeat(128);
  const finding = { kind: 'missing', plan: 'gold', objectId: toDocumentId(qualify(id, 'a.example')) };
  using writing = spyOn(Bun, 'write').mockResolvedValue(0);
  await new AuditReport({ json: true, all: false }).finding(finding, async (plan) => ({ plan }));
  expect(JSON.parse(writing.mock.calls[0][1])).toEqual({ ...finding, objectId: id });
});

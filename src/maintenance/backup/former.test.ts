import { expect, test } from 'bun:test';
import { adviseNewFolder } from './former.ts';

test('the advice for a new folder also works where Compose has mounted the old one', () => {
  expect(adviseNewFolder('/backup')).toContain('mount a new folder at /backup');
  expect(adviseNewFolder('/backups/planbase')).toMatch(/backup \/backups\/planbase-[\dT-]+$/);
});

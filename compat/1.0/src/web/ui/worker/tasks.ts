export type { Checked } from '../../../../../../src/web/ui/worker/check.ts';
export type { Downloaded } from '../../../../../../src/web/ui/worker/download.ts';
export * from '../../../../../../src/web/ui/worker/tasks.ts';

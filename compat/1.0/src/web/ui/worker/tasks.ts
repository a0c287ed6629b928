export type { Checked } from '../../../../../../web/ui/worker/check.ts';
export type { Downloaded } from '../../../../../../web/ui/worker/download.ts';
export * from '../../../../../../web/ui/worker/tasks.ts';

import type { Changes } from '../../address/query.ts';

/** The sheet shows any plan, also to those who may only read. */
export const toPlan = (plan: string): Changes => ({
  view: 'sheet',
  plan,
  list: 'all',
});

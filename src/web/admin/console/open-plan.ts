import type { Changes } from '../../address/query.ts';
import { mayHave } from '../../session.ts';

/** Users who can write open a plan in the sheet. */
export const toPlan = (plan: string): Changes => ({
  view: mayHave('plans:write') ? 'sheet' : '',
  plan,
  list: 'all',
});

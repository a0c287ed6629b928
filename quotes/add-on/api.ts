import type { LoadQuoting } from '../../add-on/api.ts';

export const loadQuoting: LoadQuoting | undefined = () => import('../handlers/on.ts');

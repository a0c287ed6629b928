import { states } from '../../src/plan/states.ts';

export const toStateName = (code = ''): string => states[code] ?? code;

import type { SearchAdvice } from '../../packages/planbase-client/advice.ts';
import { toPrintable } from '../../src/lib/printable.ts';

/** Returns a line for each thing that the API says about a search. */
export const formatAdvice = ({ advice = [] }: Partial<SearchAdvice>): string[] =>
  advice.map((text) => toPrintable(`Advice: ${text}`));

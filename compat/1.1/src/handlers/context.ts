import type { QuotingContext } from '../../../../insurance/handlers/context.ts';

export * from '../../../../src/handlers/context.ts';

export interface Context extends QuotingContext {}

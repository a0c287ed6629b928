import type { Client } from 'openapi-fetch';
import type { components, paths } from './generated/types.ts';

export type Schemas = components['schemas'];
export type Plan = Schemas['Plan'];
/** A plan as you write it. The server supplies what it leaves out. Every `Plan` is one, too. */
export type PlanInput = Schemas['PlanInput'];

/** The typed openapi-fetch client for all operations. The second type argument leaves out event streams. */
export type Http = Client<paths, `application/${string}`>;

export type Query<Path extends keyof paths> = paths[Path] extends {
  get: { parameters: { query?: infer Given } };
}
  ? NonNullable<Given>
  : never;

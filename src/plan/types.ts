/** A plan and its parts, as `openapi.yaml` defines them. */
import type { components } from '../routes/generated/types.ts';

type Schemas = components['schemas'];

export type Plan = Schemas['Plan'];
export type Benefit = Schemas['Benefit'];
export type Premium = Schemas['Premium'];
export type CostShares = Schemas['MemberCostShare'];

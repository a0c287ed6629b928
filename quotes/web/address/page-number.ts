import type { Query } from '../../../web/address/query.ts';

export const readPage = (query: Query): number => Math.max(Math.floor(Number(query.get('page'))) || 1, 1);

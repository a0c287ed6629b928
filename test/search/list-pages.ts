import { expect } from 'bun:test';
import { call } from '../support/planbase.ts';

export async function list({ headers }, query) {
  const response = await call('GET', `/v1/plans?${new URLSearchParams(query)}`, { headers });
  return { ...(await response.json()), status: response.status, link: response.headers.get('link') };
}
export const toNames = ({ items }) => items.map(({ objectId }) => objectId.split(':')[1]);

export async function listToEnd(owner, query) {
  const page = await list(owner, query);
  expect(page).toMatchObject({ status: 200 });
  const next = page.link?.match(/\?(.*)>/)[1];
  return [...toNames(page), ...(next ? await listToEnd(owner, next) : [])];
}

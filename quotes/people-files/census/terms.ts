/** The request for a census. It is small, so that the page can load it without the readers. */
import type { GroupQuoteRequest } from '../../../src/plan/types.ts';
import type { Census } from './read-census.ts';

/** What the employer offers. */
export type Terms = Omit<GroupQuoteRequest, 'employees'> & { readonly effectiveDate: string };

/** What a proposal shows of each plan. */
const mainServices = [
  'primary-care',
  'specialist',
  'urgent-care',
  'emergency-room',
  'hospital-stay',
  'generic-drugs',
  'preferred-brand-drugs',
];

export const listQuoted = ({ employees }: Census) => employees.filter(({ facts }) => facts !== undefined);

/** Leaves out names, IDs, and dates of birth. */
export function toGroupRequest(census: Census, terms: Terms): GroupQuoteRequest {
  const employees = census.employees.flatMap(({ facts }) => facts ?? []);
  return terms.kind === 'ichra'
    ? { ...terms, employees }
    : { ...terms, employees, services: mainServices, include: ['shares'], limit: 1_000 };
}

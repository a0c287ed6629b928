import { listOwners } from '../../../../../src/handlers/search/later-relations.ts';

export * from '../../../../../src/handlers/search/fields.ts';

/** Whether only benefits have the field. */
export const isOnlyOfBenefits = (field: string): boolean => listOwners(field).join() === 'benefit';

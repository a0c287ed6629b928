import { qualify } from '../../src/keys.ts';

/** Whether this is a run of `./dev test --qualified-keys`. */
export const hasQualifiedKeys = process.env['PLANBASE_TEST_QUALIFIED_KEYS'] === '1';

/** Returns the key of an ID that no other organization has. */
export const toUsualKey = (id: string, org: string): string => (hasQualifiedKeys ? qualify(id, org) : id);

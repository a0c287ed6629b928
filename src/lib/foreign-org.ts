import { Failure } from './failure.ts';

/** The refusal of a request that names an organization whose plans the caller may not read. */
export const foreignOrg = (): Failure =>
  new Failure(
    'foreign-org',
    'You cannot read the plans of that organization here. Leave out org to use your own.',
  );

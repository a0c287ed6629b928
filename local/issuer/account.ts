/** The subject and organization of a token. */
export interface Account {
  readonly subject: string;
  readonly org: string;
}

/** The client of ./dev token. It chooses the subject and organization of its tokens. */
export const developmentClient = 'planbase-dev';

export const defaultAccount: Account = { subject: 'developer', org: 'example.com' };

/** Somebody who has signed in on the login page. */
interface SignedInUser extends Account {
  /** Whether tokens may have the scope `plans:admin`, with which they are not limited to the organization. */
  readonly isOperator: boolean;
  /** For a subject that is an opaque ID. */
  readonly name?: string;
}

/** Encodes a person as a string for the provider. */
export function accountId(person: SignedInUser): string {
  return JSON.stringify(person);
}

export function readAccount(id: string): SignedInUser {
  return JSON.parse(id) as SignedInUser;
}

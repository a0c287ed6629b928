export * from '../../../../web/session.ts';

/** Forgets a token that is no longer accepted, and shows the page again, which then asks to sign in. */
export function forgetToken(): void {
  sessionStorage.removeItem('token');
  sessionStorage.removeItem('grant');
  location.reload();
}

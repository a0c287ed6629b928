import type { Query } from '../address/query.ts';
import { t } from '../language.ts';
import { isFramed } from '../session.ts';
import { OutLink } from '../ui/parts.tsx';
import { findAudience } from '../views.ts';

/** Stands in for a view that requires a sign-in, and says what the visitor will find after it. */
export function Welcome({ query, onSignIn }: { readonly query: Query; readonly onSignIn: () => void }) {
  // An address without parameters leads to Plans after the sign-in. In a frame, though, it is meant for shoppers.
  const leadsToConsole = findAudience(query) === 'staff' || (`${query}` === '' && !isFramed);
  return (
    <div class="card empty welcome">
      {leadsToConsole ? (
        <>
          <h1 lang="en">Store and search plans</h1>
          <p lang="en">
            In this console, you can edit your organization’s plans, query them and the objects in them,
            import and export files, and review or undo changes.
          </p>
        </>
      ) : (
        <h1>{t('Find a health plan')}</h1>
      )}
      {isFramed ? (
        <OutLink href={location.href}>{t('Open this page in a new tab to sign in')}</OutLink>
      ) : (
        <button class="go" type="button" onClick={onSignIn}>
          {t('Sign in')}
        </button>
      )}
    </div>
  );
}

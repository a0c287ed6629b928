import type { ComponentChildren } from 'preact';
import { findToday, toLongDay } from '../src/lib/days.ts';
import type { Query } from './address/query.ts';
import { useLoaded } from './api.ts';
import { readPageLanguage, t } from './language.ts';
import { toHref } from './navigation/location.ts';
import { mayHave, readMe, readToken, readVisitor, signOut } from './session.ts';
import { site, siteName } from './site.ts';
import { Contact, toPhoneHref } from './ui/help.tsx';
import { Icon } from './ui/icon.tsx';
import { loadScript } from './ui/on-demand.tsx';
import { findSection, listMenu, maySee } from './views.ts';

interface Props {
  readonly links: ComponentChildren;
  /** Undefined if there is no need for a button that signs in. */
  readonly onSignIn: (() => void) | undefined;
}

export function Header({
  query,
  homeHref,
  links,
  onSignIn,
}: Props & { readonly query: Query; readonly homeHref: string }) {
  return (
    <header>
      <p class="paper" translate={false}>
        {[siteName, site.phone].filter(Boolean).join(' · ')}
      </p>
      <nav class="top" aria-label={t('Main menu')}>
        <div class="operator">
          <a class="brand" href={homeHref} translate={false}>
            {site.logo === undefined ? (
              <svg viewBox="0 0 24 24" aria-hidden="true">
                <path d="M4 6h16M4 12h10M4 18h16" />
                <circle cx="19" cy="12" r="1.5" />
              </svg>
            ) : (
              <img src={site.logo} alt="" />
            )}
            {siteName}
          </a>
          {site.phone !== undefined && (
            <a href={toPhoneHref(site.phone)}>
              <Icon of="phone" /> {site.phone}
            </a>
          )}
        </div>
        {readToken() !== null && <SignedInMenu query={query} />}
        {links}
        <SignInButton class="wide" onClick={onSignIn} />
      </nav>
    </header>
  );
}

/** Returns the entries of the menus that the visitor may open. */
export const listAllowed = (query: Query) =>
  listMenu(query).filter(({ audience }) => maySee(audience, readVisitor()));

function SignedInMenu({ query }: { readonly query: Query }) {
  const script = useLoaded(() => loadScript(() => import('./admin/console/menu.tsx')), '');
  if (script.value === undefined)
    return script.error === undefined ? null : <p role="alert">{script.error}</p>;
  const section = findSection(query);
  const entries = listAllowed(query)
    .filter(({ scope }) => scope === undefined || mayHave(scope))
    .map(({ name, label = '', to, audience }) => ({
      label,
      href: toHref({}, to),
      isCurrent: name === section,
      isForStaff: audience === 'staff',
    }));
  return <script.value.StaffMenu entries={entries} user={readMe()} onSignOut={signOut} />;
}

/** Has what shoppers do not need, so that the top of a phone is theirs. */
export function Footer({ links, credits, onSignIn }: Props & { readonly credits: ComponentChildren }) {
  return (
    <footer>
      <div class="row screen">
        <Contact />
        {links}
        <SignInButton class="phone" onClick={onSignIn} />
      </div>
      {credits}
      <p class="paper">
        {siteName}, {toLongDay(findToday(), readPageLanguage())}. {location.href}
      </p>
    </footer>
  );
}

function SignInButton(props: { readonly class: string; readonly onClick: (() => void) | undefined }) {
  if (props.onClick === undefined) return null;
  return (
    <button class={`chip ${props.class}`} type="button" onClick={props.onClick}>
      {t('Sign in')}
    </button>
  );
}

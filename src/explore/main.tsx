import { render } from 'preact';
import { useState } from 'preact/hooks';
import { useLoaded } from './api.ts';
import { Compare } from './compare/compare.tsx';
import { DataSource } from './data-source.tsx';
import { Finder } from './finder/finder.tsx';
import { keepHousehold } from './household.ts';
import { adoptAddress, focusContent, toHref, useQuery } from './location.ts';
import { Loaded } from './parts.tsx';
import { PlanView } from './plan/plan.tsx';
import { isSearch } from './search/search.ts';
import { finishSignIn, isPublic, isPublished, mayHave, readToken, signIn, signOut } from './session.ts';

const serverViews = ['files', 'follow'];
const toolViews = ['census', 'position', ...serverViews];

function App(given: { readonly failure: string | undefined }) {
  const [failure, setFailure] = useState(given.failure);
  const startSignIn = () => signIn().catch((error) => setFailure(String(error)));
  const query = useQuery();
  const isSignedIn = readToken() !== null;
  const view = query.get('view');
  const isTool = toolViews.includes(view ?? '');
  const needsServer = serverViews.includes(view ?? '') || (!isTool && isSearch(query));
  const isAllowed = isPublished ? !needsServer : isSignedIn || (isPublic && !isTool && !isSearch(query));
  const toCurrent = (isCurrent: boolean) => (isCurrent ? 'page' : undefined);
  return (
    <>
      <button class="skip" type="button" onClick={focusContent}>
        Skip to content
      </button>
      <header>
        <nav class="top" aria-label="Main">
          <a class="brand" href={`#${keepHousehold(query)}`}>
            <svg viewBox="0 0 24 24" aria-hidden="true">
              <path d="M4 6h16M4 12h10M4 18h16" />
              <circle cx="19" cy="12" r="1.5" />
            </svg>
            Planbase
          </a>
          {isSignedIn && (
            <>
              <a href={`#${keepHousehold(query)}`} aria-current={toCurrent(!isTool && !isSearch(query))}>
                Find<span class="wide"> plans</span>
              </a>
              <a href="#list=all" aria-current={toCurrent(!isTool && isSearch(query))}>
                Search<span class="wide"> all plans</span>
              </a>
              <a href="#view=census" aria-current={toCurrent(view === 'census')}>
                Employers
              </a>
              <a href="#view=position" aria-current={toCurrent(view === 'position')}>
                Market<span class="wide"> position</span>
              </a>
              <a
                href={toHref({ view: 'files', list: 'all' }, query)}
                aria-current={toCurrent(view === 'files')}
              >
                Files
              </a>
              {mayHave('plans:admin') && (
                <a href="#view=follow" aria-current={toCurrent(view === 'follow')}>
                  Operations
                </a>
              )}
              <button class="chip" type="button" onClick={signOut}>
                Sign out
              </button>
            </>
          )}
          {isPublished && (
            <>
              <a href="#view=census" aria-current={toCurrent(view === 'census')}>
                Employers
              </a>
              <a href="#view=position" aria-current={toCurrent(view === 'position')}>
                Market<span class="wide"> position</span>
              </a>
            </>
          )}
          {!isSignedIn && !isPublished && isAllowed && (
            <button class="chip" type="button" onClick={startSignIn}>
              Sign in
            </button>
          )}
        </nav>
      </header>
      <main id="main" tabIndex={-1}>
        {failure !== undefined && (
          <p role="alert" class="note banner">
            {failure}
          </p>
        )}
        {isAllowed ? (
          <View query={query} />
        ) : isPublished ? (
          <NeedsServer />
        ) : (
          <SignIn onClick={startSignIn} />
        )}
        {isPublished && <DataSource />}
      </main>
      <footer class="paper">
        Planbase, {new Date().toLocaleDateString([], { dateStyle: 'long' })}. {location.href}
      </footer>
    </>
  );
}

function View({ query }: { readonly query: URLSearchParams }) {
  const id = query.get('plan');
  const view = query.get('view') ?? '';
  if (toolViews.includes(view)) return <LoadedTool query={query} />;
  if (view === 'compare') return <Compare query={query} />;
  if (id !== null) return <PlanView key={id} query={query} id={id} />;
  return isSearch(query) ? <LoadedTool query={query} /> : <Finder query={query} />;
}

/** After an upgrade, the server no longer has the script that this page asks for. */
const loadTools = () =>
  import('./tools.tsx').catch(() => {
    throw new Error('This view could not be loaded. Check your connection, and reload the page.');
  });

function LoadedTool({ query }: { readonly query: URLSearchParams }) {
  return <Loaded of={useLoaded(loadTools, '')}>{({ Tool }) => <Tool query={query} />}</Loaded>;
}

function NeedsServer() {
  return (
    <div class="card empty welcome">
      <h1>This view is not available here</h1>
      <p>Searching and editing all plans requires a Planbase server.</p>
      <a class="button go" href="#view=">
        Find plans
      </a>
    </div>
  );
}

function SignIn({ onClick }: { readonly onClick: () => void }) {
  return (
    <div class="card empty welcome">
      <h1>Find the health plan that fits</h1>
      <p>See your monthly premium after the tax credit, and what a year of care would cost in each plan.</p>
      <button class="go" type="button" onClick={onClick}>
        Sign in
      </button>
    </div>
  );
}

const failure = await finishSignIn().then(
  () => undefined,
  (error: unknown) => String(error),
);
adoptAddress();
render(<App failure={failure} />, document.body);

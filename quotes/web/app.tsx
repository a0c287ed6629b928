/** The web app with quotes: the store's frame, in the shopper's language, with further links and views. */
import { useLayoutEffect } from 'preact/hooks';
import type { Query } from '../../web/address/query.ts';
import { client, useLoaded } from '../../web/api.ts';
import { type AppProps, Frame } from '../../web/frame.tsx';
import { beforeFollowingLinks, toHref, useQuery } from '../../web/navigation/location.ts';
import { isPublished } from '../../web/session.ts';
import { hasInsurance } from '../../web/site.ts';
import { LoadedView } from '../../web/ui/view-components.tsx';
import { findAudience, findView, views } from '../../web/views.ts';
import { markBroker } from './broker-mark.ts';
import { DataSource, OutdatedSite } from './data-source.tsx';
import { FooterLinks, HeaderLinks } from './frame-links.tsx';
import { loadPublished } from './load-published.ts';
import { loadWords, readLanguage, say, speak } from './messages/language.ts';
import { Finder } from './shop/finder/finder.tsx';
import { resumeTabWork } from './tab-work.ts';
import { Glossary } from './ui/glossary.tsx';
import { rememberPlace } from './ui/place.ts';

export function prepareApp(): void {
  // The client sends no request for which a middleware returns a response.
  if (isPublished)
    client.use({ onRequest: async ({ request }) => (await loadPublished()).publishedApi.fetch(request) });
  beforeFollowingLinks(rememberPlace);
  resumeTabWork();
}

export function App({ failure }: AppProps) {
  const query = useQuery();
  const isShopping = hasInsurance && findAudience(query) === 'shoppers';
  // Only the shopper's views are translated.
  const language = isShopping ? readLanguage(query) : 'en';
  const words = useLoaded(() => loadWords(language), language);
  if (words.value === undefined && words.error === undefined) return null;
  speak(isShopping ? words.value : undefined);
  // Even an unchanged value would restyle the whole page.
  if (document.documentElement.lang !== say.language) document.documentElement.lang = say.language;
  return (
    <>
      <Frame
        query={query}
        failure={failure ?? words.error}
        // A shopper goes to their list of plans. Only New quote erases a household.
        homeHref={isShopping ? toHref({ view: '', plan: '' }, query) : undefined}
        headerLinks={<HeaderLinks query={query} isShopping={isShopping} />}
        banner={isPublished && <OutdatedSite />}
        footerLinks={<FooterLinks query={query} isShopping={isShopping} />}
        credits={isPublished && <DataSource />}
      >
        <View query={query} />
      </Frame>
      <Glossary />
    </>
  );
}

/** Only the finder is in the first download. */
function View({ query }: { readonly query: Query }) {
  const name = findView(query);
  useLayoutEffect(() => {
    if (name === 'clients') markBroker();
  }, [name]);
  if (name === 'finder') return <Finder query={query} />;
  return views[name].audience === 'shoppers' ? (
    <LoadedView key="details" load={() => import('./shop/details.tsx')} query={query} />
  ) : (
    <LoadedView key="tools" load={() => import('./tools.tsx')} query={query} />
  );
}

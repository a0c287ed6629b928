/** The views that need a sign-in. They are a script of their own, which shoppers never load. */
import { BookView } from './book/book-view.tsx';
import { CensusView } from './census/census-view.tsx';
import { ClientsView } from './clients/clients-view.tsx';
import { Files } from './files/files.tsx';
import { Operate } from './operate.tsx';
import { PositionView } from './position/position.tsx';
import { SearchView } from './search/view.tsx';

export function View({ query }: { readonly query: URLSearchParams }) {
  const view = query.get('view');
  if (view === 'census') return <CensusView />;
  if (view === 'clients') return <ClientsView query={query} />;
  if (view === 'renewals') return <BookView />;
  if (view === 'files') return <Files query={query} />;
  if (view === 'follow') return <Operate />;
  if (view === 'position') return <PositionView query={query} />;
  return <SearchView query={query} />;
}

import { hasQuotes } from '#add-on/installed.ts';
import { hasInsurance } from './site.ts';

/** Stands in for a view that this site does not have. Few visitors see it, so it is loaded on demand. */
export function Unavailable({ needsServer }: { readonly needsServer: boolean }) {
  return (
    <div class="card empty welcome">
      <h1>This view is not available here</h1>
      <p>{explain(needsServer)}</p>
      <a class="button go" href="#view=">
        Find plans
      </a>
    </div>
  );
}

function explain(needsServer: boolean): string {
  if (needsServer) return 'Searching and editing all plans requires a Planbase server.';
  // The console does not know the views of quotes, so it cannot tell them from a mistyped name.
  if (!hasQuotes)
    return 'The console has no view at this address. Quotes, which add the views for shoppers and brokers, are not installed.';
  if (!hasInsurance) return 'This server runs with INSURANCE=off, so it gives no quotes.';
  return 'This site is only for finding a plan.';
}

/** What the web app renders. Without quotes, that is the frame with the console's views. */
import { type AppProps, Frame } from '../../web/frame.tsx';
import { useQuery } from '../../web/navigation/location.ts';
import { LoadedView } from '../../web/ui/view-components.tsx';

/** Runs once, before the first render. */
export function prepareApp(): void {}

export function App({ failure }: AppProps) {
  const query = useQuery();
  return (
    <Frame query={query} failure={failure}>
      <LoadedView load={() => import('../../web/tools.tsx')} query={query} />
    </Frame>
  );
}

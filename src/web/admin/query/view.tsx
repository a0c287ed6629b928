import { useLayoutEffect, useState } from 'preact/hooks';
import type { Query } from '../../address/query.ts';
import { useLoaded } from '../../api.ts';
import { navigate, toHref } from '../../navigation/location.ts';
import { useTitle } from '../../ui/parts.tsx';
import { ConsolePage } from '../console/page.tsx';
import { Editor } from './editor.tsx';
import { ExampleList } from './example-list.tsx';
import { loadExamples, search } from './requests.ts';
import { Result } from './result.tsx';

let answers = 0;

/** Query: any search, with its hits inside their plans. The query that ran is in the address, so links and Back work. */
export function QueryView({ query }: { readonly query: Query }) {
  useTitle('Query');
  const examples = useLoaded(loadExamples, '');
  const request = query.get('request') ?? examples.value?.queries[0]?.text ?? '';
  const [draft, setDraft] = useState<string>();
  useLayoutEffect(() => setDraft(undefined), [query]);
  const text = draft ?? request;
  const answer = useLoaded(
    async (signal) => (request === '' ? undefined : { result: await search(request, signal), id: ++answers }),
    request,
  );
  const run = (body: string) => {
    setDraft(undefined);
    if (body === request) answer.retry();
    // Without a query, everything matches.
    else navigate(toHref({ request: body.trim() === '' ? '{}' : body }));
  };
  const reload = () => {
    examples.retry();
    answer.retry();
  };
  return (
    <ConsolePage
      title="Query"
      text="Each object in a plan is its own document in Elasticsearch. Find it by its parent or its children."
    >
      <div class="card query">
        <ExampleList of={examples} text={text} onChoose={run} onSampleAdded={reload} />
        <Editor text={text} onInput={setDraft} onRun={() => run(text)} />
        <Result of={answer} />
      </div>
    </ConsolePage>
  );
}

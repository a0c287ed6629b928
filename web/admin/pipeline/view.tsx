import { useState } from 'preact/hooks';
import { useLoaded } from '../../api.ts';
import { mayHave, signInAsOperator } from '../../session.ts';
import { useTitle } from '../../ui/parts.tsx';
import { ConsolePage } from '../console/page.tsx';
import { toClock } from './amounts.ts';
import { conclude } from './conclusion.ts';
import { DeadLetters } from './dead-letters.tsx';
import { Flow } from './flow.tsx';
import { Memory } from './memory.tsx';
import { keepReadings } from './reading.ts';
import { askPipeline, refreshMs } from './requests.ts';
import { Trace } from './trace.tsx';

/** Shows operators whether changes reach the search index, and if not, why. */
export function PipelineView() {
  useTitle('Pipeline');
  return mayHave('plans:admin') ? <LivePipeline /> : <ForOperators />;
}

function LivePipeline() {
  const [toReading] = useState(keepReadings);
  const { value: reading } = useLoaded(async () => toReading(await askPipeline()), '', refreshMs);
  if (reading === undefined) return <ConsolePage title="Checking the pipeline…" isLive children={null} />;
  const { title, text, troubles } = conclude(reading);
  const pipeline = 'cause' in reading ? undefined : reading.pipeline;
  return (
    <ConsolePage
      title={title}
      text={text}
      isLive
      sign={<Sign isWell={troubles.length === 0} />}
      actions={<p class="soft">{pipeline ? `Live · ${toClock(pipeline.observedAt)}` : 'No figures'}</p>}
    >
      <Flow pipeline={pipeline} troubles={troubles} />
      <div class="trace-and-memory">
        <Trace now={pipeline?.observedAt} />
        <Memory pipeline={pipeline} />
      </div>
      <DeadLetters total={pipeline?.deadLetters.stored} />
    </ConsolePage>
  );
}

function Sign({ isWell }: { readonly isWell: boolean }) {
  return (
    <svg class={isWell ? 'health-sign' : 'health-sign bad'} viewBox="0 0 24 24" aria-hidden="true">
      <path d={isWell ? 'm5 13 5 5 9-11' : 'M12 5v9m0 5v.1'} />
    </svg>
  );
}

function ForOperators() {
  const [failure, setFailure] = useState<string>();
  return (
    <ConsolePage title="The pipeline is for operators." text="It shows the changes of every organization.">
      <div class="card part row">
        <p>
          Sign in with an operator's account, which has the scope <code>plans:admin</code>.
        </p>
        <button
          type="button"
          class="go push"
          onClick={() => signInAsOperator().catch((error) => setFailure(String(error)))}
        >
          Sign in again
        </button>
        {failure !== undefined && <p role="alert">{failure}</p>}
      </div>
    </ConsolePage>
  );
}

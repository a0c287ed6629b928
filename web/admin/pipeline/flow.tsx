import { count } from '../../../src/lib/count.ts';
import { toNumber } from './amounts.ts';
import { isSilent, type Pipeline, type SearchNode } from './reading.ts';
import { describeBrokerAge, listRetries, listStages } from './stages.ts';
import type { Stage, Trouble } from './trouble.ts';

/** The stages of a write, and what to do about each trouble. Without `pipeline`, every figure is unknown. */
export function Flow(props: {
  readonly pipeline: Pipeline | undefined;
  readonly troubles: readonly Trouble[];
}) {
  const { pipeline, troubles } = props;
  const toClass = (base: string, stage: Stage) =>
    troubles.some((trouble) => trouble.stage === stage) ? `${base} bad` : base;
  const age = describeBrokerAge(pipeline);
  return (
    <section class="card">
      <h2 class="hide">Stages</h2>
      <div class={pipeline ? 'flow' : 'flow unknown'}>
        {listStages(pipeline).map(({ stage, name, job, value, unit, isOld }) => (
          <div key={stage} class={toClass('stage', stage)}>
            <h3>{name}</h3>
            <small>{job}</small>
            <strong class={value === undefined || isOld ? 'soft' : ''}>{value ?? 'Unknown'}</strong>
            <small class={isOld ? 'late' : ''}>{unit}</small>
            <i class="arrow" />
          </div>
        ))}
        <div class={toClass('stage', 'elasticsearch')}>
          <h3>Elasticsearch</h3>
          <Nodes of={pipeline?.elasticsearch?.nodes} />
        </div>
        <p class={toClass('over', 'history')}>
          <small>
            History comes straight from Redis ·{' '}
            {pipeline ? `${count(pipeline.history.pending, 'revision')} waiting` : 'backlog unknown'}
          </small>
        </p>
        <div class="aside cache">
          <Loop />
          <h3>Cache, in each API process</h3>
          <small>Follows every change, so it runs ahead of reads</small>
        </div>
        <div class="aside retries">
          <Loop />
          <i class="arrow" />
          <h3>Retry queues {age && <small class="late">{age}</small>}</h3>
          <small class="row">
            {listRetries(pipeline)?.map(({ delay, messages }) => (
              <span key={delay}>
                After {delay}: <b>{toNumber(messages)}</b>
              </span>
            )) ?? 'Unknown'}
          </small>
        </div>
        <div class={toClass('aside letters', 'dead-letters')}>
          <h3>Dead letters</h3>
          <small>
            {pipeline ? <LetterCounts pipeline={pipeline} isOld={age !== undefined} /> : 'Unknown'}
          </small>
        </div>
      </div>
      {troubles.map(({ title, remedy, reason }, at) => (
        <p key={title + remedy} class="remedy">
          <span>
            {at > 0 && `Also: ${title} `}
            <b>{remedy}</b>
          </span>
          {reason !== undefined && <code>{reason}</code>}
        </p>
      ))}
    </section>
  );
}

function Nodes({ of: nodes }: { readonly of: readonly SearchNode[] | undefined }) {
  if (nodes === undefined) return <strong class="soft">Unknown</strong>;
  return (
    <ul>
      {nodes.map((node) => (
        <li key={node.address} class={node.isUp ? 'node' : 'node late'} title={node.address}>
          <i />
          <span translate={false}>{node.name ?? node.address}</span>{' '}
          <span>{node.isUp ? 'Up' : isSilent(node) ? 'No answer' : 'Down'}</span>
        </li>
      ))}
    </ul>
  );
}

function Loop() {
  return (
    <>
      <i class="arrow in" />
      <i class="arrow out" />
    </>
  );
}

function LetterCounts(props: { readonly pipeline: Pipeline; readonly isOld: boolean }) {
  const { broker, deadLetters } = props.pipeline;
  const kept = <b>{toNumber(deadLetters.stored)}</b>;
  if (broker === undefined || props.isOld) return <>{kept} kept, queue unknown</>;
  return (
    <>
      <b>{toNumber(broker.deadLetters)}</b> queued, {kept} kept
    </>
  );
}

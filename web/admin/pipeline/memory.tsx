import { toSize } from './amounts.ts';
import type { Pipeline } from './reading.ts';

export function Memory({ pipeline }: { readonly pipeline: Pipeline | undefined }) {
  const { memory, stream } = pipeline ?? {};
  const isUnlimited = memory !== undefined && memory.limitBytes === undefined;
  return (
    <section class="card part memory">
      <h2>Memory</h2>
      <Meter
        name="Redis"
        usedBytes={memory?.usedBytes}
        limitBytes={memory?.limitBytes}
        note={isUnlimited ? 'Redis has no maxmemory setting.' : 'New plans are refused above 90%.'}
      />
      <Meter
        name="Recent changes"
        usedBytes={stream?.bytes}
        limitBytes={stream?.limitBytes}
        note="Writes stop when this is full."
      />
    </section>
  );
}

function Meter(props: {
  readonly name: string;
  readonly usedBytes: number | undefined;
  readonly limitBytes: number | undefined;
  readonly note: string;
}) {
  const { usedBytes, limitBytes } = props;
  return (
    <div>
      <p class="row">
        {props.name}
        <span class="push">
          {usedBytes === undefined ? 'Unknown' : <b>{toSize(usedBytes)}</b>}
          {limitBytes !== undefined && ` of ${toSize(limitBytes)}`}
        </span>
      </p>
      {usedBytes !== undefined && limitBytes !== undefined && (
        <div class="meter" style={{ '--used': `${(usedBytes / limitBytes) * 100}%` }} />
      )}
      <small>{props.note}</small>
    </div>
  );
}

import { useState } from 'preact/hooks';
import { tree } from '../../../src/es/generated/tree.ts';
import { useLoaded } from '../../api.ts';
import { Loaded } from '../../ui/parts.tsx';
import { type Branch, type PlanHits, placeHits } from './hits.ts';
import { readPlan } from './requests.ts';

/** A plan as it is stored now, with the hits marked. The index may be behind it, which it then says. */
export function PlanTree({ hits }: { readonly hits: PlanHits }) {
  const { planId, org, etag, marks } = hits;
  const loading = useLoaded(async (signal) => ({ stored: await readPlan(planId, org, signal) }), planId);
  return (
    <Loaded of={loading}>
      {({ stored }) => {
        const { roots = [], gone = [...marks.keys()] } = stored ? placeHits(tree, stored.plan, marks) : {};
        // A proxy that compresses an answer makes its ETag weak.
        const isNewer = !stored?.etag?.endsWith(etag);
        return (
          <>
            {isNewer && (
              <p class="note banner">
                The plan {planId} has {stored ? 'changed' : 'been deleted'} since it was indexed.{' '}
                {gone.length > 0 && `These hits are no longer stored: ${gone.join(', ')}.`}
              </p>
            )}
            <ul class="tree">{roots.map(toItem)}</ul>
          </>
        );
      }}
    </Loaded>
  );
}

/** The objects of a plan that is already loaded. */
export function ObjectTree({
  of: plan,
  marks = new Map(),
  named = [],
}: {
  readonly of: unknown;
  readonly marks?: PlanHits['marks'];
  /** The custom fields to show. */
  readonly named?: readonly string[];
}) {
  return <ul class="tree">{placeHits(tree, plan, marks, named).roots.map(toItem)}</ul>;
}

function toItem(branch: Branch) {
  const { id, relation, mark, children, folded } = branch;
  return (
    <li key={id}>
      <div class={mark === undefined ? 'object' : 'object hit'} translate={false}>
        <div>
          <span class="relation">{relation}</span> <code>{id}</code>
        </div>
        <div>
          <small>
            {listFields(branch).map(([name, value], at) => (
              <>
                {at > 0 && ' · '}
                {name} <Value text={`${value}`} />
              </>
            ))}
          </small>
          {mark !== undefined && <span class="mark">{mark}</span>}
        </div>
      </div>
      {children.length + folded.size > 0 && (
        <ul>
          {children.map(toItem)}
          {[...folded].map(([name, group]) => (
            <Folded key={name} relation={name} group={group} />
          ))}
        </ul>
      )}
    </li>
  );
}

/** A longer text, such as a benefit's notes, would push the hits below it out of view. */
const maxShownLength = 80;

function Value({ text }: { readonly text: string }) {
  const [isOpen, setOpen] = useState(false);
  const characters = [...text];
  if (characters.length <= maxShownLength) return <span>{text}</span>;
  return (
    <span>
      {isOpen ? text : `${characters.slice(0, maxShownLength).join('')}…`}{' '}
      <button type="button" class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {isOpen ? 'Less' : 'More'}
      </button>
    </span>
  );
}

/** Leaves out what every object has, unless that is all. */
function listFields({ fields: { _org, objectId, objectType, ...own } }: Branch) {
  return Object.entries(Object.keys(own).length === 0 && objectType !== undefined ? { objectType } : own);
}

function Folded({ relation, group }: { readonly relation: string; readonly group: readonly Branch[] }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <li class="folded">
        <button type="button" class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Hide' : 'Show'} {group.length} {relation} objects
        </button>
      </li>
      {isOpen && group.map(toItem)}
    </>
  );
}

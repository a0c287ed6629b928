import type { PlanChange } from '../../../files/checks/plan-change.ts';
import { useLoaded } from '../../api.ts';
import { findWhoChanged } from './store.ts';

/** Names who last made a change of some kind to a variant. Give it a `key` that differs for each change. */
export function Author(props: {
  readonly objectId: string;
  readonly isSought: (change: PlanChange) => boolean;
}) {
  const { value } = useLoaded(() => findWhoChanged(props.objectId, props.isSought), '');
  return <bdi>{value ?? 'Someone else'}</bdi>;
}

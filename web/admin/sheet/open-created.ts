import { focusContent } from '../../navigation/focus.ts';
import { navigate, toHref } from '../../navigation/location.ts';
import { readMe } from '../../session.ts';
import { findOwner } from '../console/find-owners.ts';
import { toPlan } from '../console/open-plan.ts';
import type { Written } from './saves.ts';

/** Opens the plan that a write has created. Its revision tells whose it is, also if the write was retried after a reload. */
export async function openCreated({ objectId, revision }: Written): Promise<void> {
  const org = readMe().hasAllOrgs ? await findOwner(objectId, revision) : undefined;
  navigate(toHref(toPlan(objectId, org)));
  focusContent();
}

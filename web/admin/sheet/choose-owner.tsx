import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { useLoaded } from '../../api.ts';
import { navigate, toHref } from '../../navigation/location.ts';
import { Band } from '../../ui/band.tsx';
import { Link, Loaded } from '../../ui/parts.tsx';
import { listFormerOwners, listOwners } from '../console/find-owners.ts';
import { toPlan } from '../console/open-plan.ts';
import { BackToPlans } from './plan-band.tsx';

/**
 * Completes an address that names a plan, but not its organization. It asks if several have the ID.
 *
 * @param props.children shown if no organization has ever had the ID
 */
export function ChooseOwner(props: { readonly objectId: string; readonly children: ComponentChildren }) {
  const { objectId } = props;
  const found = useLoaded(async () => {
    const owners = await listOwners(objectId);
    return owners.length > 0 ? owners : await listFormerOwners(objectId);
  }, objectId);
  const [only] = found.value?.length === 1 ? found.value : [];
  useLayoutEffect(() => {
    if (only !== undefined) navigate(toHref(toPlan(objectId, only)), 'replaceState');
  }, [only]);
  if (only !== undefined) return null;
  return (
    <Loaded of={found}>
      {(orgs) => (orgs.length === 0 ? props.children : <Owners objectId={objectId} orgs={orgs} />)}
    </Loaded>
  );
}

function Owners({ objectId, orgs }: { readonly objectId: string; readonly orgs: readonly string[] }) {
  return (
    <>
      <Band
        lead={<BackToPlans />}
        title="Whose plan do you mean?"
        text={`Several organizations use the ID ${objectId}.`}
      />
      <div class="overlap">
        <ul class="card part row" aria-label="Organizations">
          {orgs.map((org) => (
            <li key={org} translate={false}>
              <Link class="button" to={toPlan(objectId, org)}>
                {org}
              </Link>
            </li>
          ))}
        </ul>
      </div>
    </>
  );
}

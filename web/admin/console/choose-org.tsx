import { take } from '../../../packages/planbase-client/index.ts';
import { useLoaded } from '../../api.ts';
import { planbase } from '../../client.ts';
import { navigate, readQuery, toHref } from '../../navigation/location.ts';
import { readOrg } from '../../organization.ts';

/** The menu links to the organizations with the most objects, few enough to keep Sign out in view. Others can be typed. */
const maxListed = 5;

async function listOrgs(signal: AbortSignal): Promise<string[]> {
  const body = { size: 0, aggs: { orgs: { terms: { field: '_org', size: maxListed } } } } as const;
  const { aggregations = {} } = await take(planbase.http.POST('/v1/search', { body, signal, retries: 0 }));
  // The cast is needed because the OpenAPI types do not describe the contents of aggregations.
  const { buckets } = aggregations['orgs'] as { readonly buckets: readonly { readonly key: string }[] };
  return buckets.map(({ key }) => key).sort();
}

/** Returns a link to the same view in another organization, or with `''` in all. Plans and pages do not carry over. */
function toOrgHref(org: string): string {
  const toList = readQuery().has('plan') && readQuery().has('list') ? { view: '' } : {};
  return toHref({ ...toList, org, plan: '', compare: '', cursor: '' });
}

/** The part of the account's menu with which it works in one organization, or in all again. */
export function ChooseOrg() {
  const listed = useLoaded(listOrgs, '').value ?? [];
  const current = readOrg() ?? '';
  const onSubmit = (event: SubmitEvent & { readonly currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    const form = event.currentTarget;
    navigate(toOrgHref(`${new FormData(form).get('org')}`.trim()));
    form.reset();
    form.closest('details')?.removeAttribute('open');
  };
  return (
    <>
      {[...new Set(['', ...listed, current])].map((org) => (
        <a key={org} href={toOrgHref(org)} aria-current={org === current || undefined} translate={false}>
          {org || 'Show all organizations'}
        </a>
      ))}
      <form class="other-org" onSubmit={onSubmit}>
        <input name="org" aria-label="Another organization" placeholder="Another organization" required />
        <button type="submit">Open</button>
      </form>
    </>
  );
}

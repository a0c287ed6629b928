import { loadPublished, useLoaded } from './api.ts';

/** The date and the credits of a published folder. */
export function DataSource() {
  const { value } = useLoaded(async () => (await (await loadPublished()).open()).folder.manifest, '');
  if (value === undefined) return null;
  const date = new Date(value.date).toLocaleDateString('en-US', { dateStyle: 'long', timeZone: 'UTC' });
  return (
    <p class="soft source">
      Plans as of {date}. What you enter stays on this device. {value.credits.join(' ')}
    </p>
  );
}

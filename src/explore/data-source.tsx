import { loadPublished, useLoaded } from './api.ts';
import { say, t } from './language/language.ts';

export const placesCredit = 'ZIP codes and cities: GeoNames (geonames.org), CC BY 4.0.';
const translated = [placesCredit, 'Counties: US Census Bureau.'] as const;

function toCredit(credit: string): string {
  const known = translated.find((each) => each === credit);
  return known === undefined ? credit : t(known);
}

/** The date and the credits of a published folder. */
export function DataSource() {
  const { value } = useLoaded(async () => (await (await loadPublished()).open()).folder.manifest, '');
  if (value === undefined) return null;
  const date = new Date(value.date).toLocaleDateString(say.language, { dateStyle: 'long', timeZone: 'UTC' });
  return (
    <p class="soft source">
      {[
        t('Plans as of {date}. What you enter stays on this device.', { date }),
        ...value.credits.map(toCredit),
      ].join(' ')}
    </p>
  );
}

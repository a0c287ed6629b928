import type { components } from '../../../../src/routes/generated/types.ts';
import { t } from '../../../../web/language.ts';
import { say } from '../../messages/language.ts';

/** Asks which of several counties a place means. Each button sends the form. */
export function Counties({ of: places }: { readonly of: readonly components['schemas']['Place'][] }) {
  return (
    <fieldset class="choices" ref={(element) => element?.scrollIntoView({ block: 'nearest' })}>
      <legend>{t('Which county do you live in?')}</legend>
      <small>{t('If yours is missing, enter your ZIP code or add your state.')}</small>
      {places.map(({ county, name, city }) => (
        <button key={county} type="submit" value={county}>
          {say.place(name)} {city !== undefined && <small>{city}</small>}
        </button>
      ))}
    </fieldset>
  );
}

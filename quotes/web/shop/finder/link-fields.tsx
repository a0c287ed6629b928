import { useState } from 'preact/hooks';
import { split, toQuery } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { readQuery } from '../../../../web/navigation/location.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { selectOnFocus } from '../../../../web/ui/select-on-focus.ts';

/** Offers the address of the view. What is private is included only if the sender says so. */
export function LinkFields() {
  const [isPrivateIncluded, setPrivateIncluded] = useState(false);
  const [copied, setCopied] = useState({ link: '', status: '' });
  const whole = toQuery({ client: '', clientName: '' }, readQuery());
  const query = isPrivateIncluded ? whole : split(whole).shown;
  const link = `${location.origin}${location.pathname}#${query}`;
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(link);
      setCopied({ link, status: t('Copied.') });
    } catch {
      // Only secure pages have a clipboard.
      setCopied({ link, status: t('Select the link and copy it.') });
    }
  };
  return (
    <>
      <Field for="link" label={t('Link to this view')}>
        <input id="link" readOnly value={link} {...selectOnFocus} />
      </Field>
      <label class="check">
        <input
          type="checkbox"
          checked={isPrivateIncluded}
          onChange={() => setPrivateIncluded(!isPrivateIncluded)}
        />
        {t('Include income, care and other personal details')}
      </label>
      <small>
        {t(
          'The link always includes the location, ages and selected plans. Without your income, it shows full prices.',
        )}{' '}
        {t('To keep your answers for later, check the box and save the link.')}
      </small>
      <p class="row">
        <button type="button" onClick={copy}>
          {t('Copy')}
        </button>
        <span role="status">{copied.link === link && copied.status}</span>
      </p>
    </>
  );
}

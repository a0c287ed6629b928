import { useState } from 'preact/hooks';
import { findNamedServices } from '../../../../src/plan/care/service-words.ts';
import { t } from '../../../../web/language.ts';
import { say, toServiceName } from '../../messages/language.ts';
import { SearchField } from '../../ui/search-field.tsx';
import { maxServices } from './quotes.ts';

/** Finds services in the page itself, so that no server learns what somebody looks for. */
export function ServiceSearch({
  codes,
  onChange,
}: {
  readonly codes: readonly string[];
  readonly onChange: (codes: readonly string[]) => void;
}) {
  const [text, setText] = useState('');
  const found = findNamedServices(text, say.services).slice(0, 6);
  const add = (code: string) => {
    onChange([...new Set([...codes, code])].slice(-maxServices));
    setText('');
    document.getElementById('service')?.focus();
  };
  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (found[0] !== undefined) add(found[0].code);
      }}
    >
      <SearchField
        id="service"
        label={t('Show what a service or a kind of drug costs in each plan')}
        placeholder={t('Therapy, insulin, MRI')}
        unfinished={t('Choose one from the list, or clear this field.')}
        value={text}
        onInput={setText}
      />
      <p class="row" aria-live="polite">
        {found.map(({ code, name }) => (
          <button key={code} type="button" class="chip" onClick={() => add(code)}>
            {t('Add')}: {name}
          </button>
        ))}
      </p>
      <p class="soft" aria-live="polite">
        {found.length === 0 &&
          text.trim() !== '' &&
          `${t('We found no service called “{text}”.', { text: text.trim() })} `}
        {text.trim() !== '' &&
          (found.length === 0 || found.some(({ code }) => code.endsWith('-drugs'))) &&
          t(
            'To check a particular drug, add it under “Prescription drugs.” Each plan’s provider directory lists doctors and hospitals.',
          )}
      </p>
      <p class="row">
        {codes.map((code) => (
          <button
            key={code}
            type="button"
            class="chip"
            onClick={() => onChange(codes.filter((each) => each !== code))}
          >
            <span class="hide">{t('Remove')} </span>
            {toServiceName(code)} <span aria-hidden="true">×</span>
          </button>
        ))}
      </p>
    </form>
  );
}

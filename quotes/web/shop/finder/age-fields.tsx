import { t } from '../../../../web/language.ts';
import { Note } from '../../ui/note.tsx';
import { type Answering, changeAge, listRows, restorePerson } from './answers.ts';

/** Asks who is in the household. */
export function AgeFields({ answers, onChange }: Answering) {
  const rows = listRows(answers);
  return (
    <fieldset>
      <legend>{t('How old is everyone?')}</legend>
      <small>{t('Everyone on your tax return, when coverage starts.')}</small>
      <div class="ages">
        {rows.map(({ age }, index) => {
          const isSpare = index > 0 && age === '';
          return (
            <input
              key={index}
              id={`age-${index}`}
              class={isSpare ? 'spare' : undefined}
              type="number"
              inputMode="numeric"
              min={0}
              max={120}
              required={index === 0}
              aria-label={index === 0 ? t('Your age') : t('Age of person {number}', { number: index + 1 })}
              placeholder={isSpare ? t('+ Add person') : t('You')}
              value={age}
              onInput={({ currentTarget }) => onChange(changeAge(answers, index, currentTarget.value))}
            />
          );
        })}
      </div>
      {/* Someone who corrects an age may clear it first. */}
      <div role="status">
        {rows.map(
          ({ removed }, index) =>
            removed && (
              <Note
                key={index}
                text={t('We removed the answers for person {number}.', { number: index + 1 })}
              >
                <button type="button" class="link" onClick={() => onChange(restorePerson(answers, index))}>
                  {t('Same person? Keep them')}
                </button>
              </Note>
            ),
        )}
      </div>
    </fieldset>
  );
}

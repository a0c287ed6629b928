import { useState } from 'preact/hooks';
import { toLongDay } from '../../../../src/lib/days.ts';
import { t } from '../../../../web/language.ts';
import { Field } from '../../../../web/ui/field.tsx';
import type { Day } from '../../../rules/enrollment/days.ts';
import type { Dates } from '../../../rules/enrollment/quote-calendar.ts';
import { readDay } from '../../address/shopper.ts';
import { say } from '../../messages/language.ts';

/** Shows when coverage starts, and asks for the last day of other coverage, which moves that start. */
export function StartFields(props: {
  readonly dates: Dates;
  readonly start: Day;
  readonly choices: readonly Day[];
  readonly onChange: (dates: Dates) => void;
}) {
  const { dates, start, choices, onChange } = props;
  const [isLosing, setLosing] = useState(dates.coverageEnds !== undefined);
  const year = new Date().getFullYear();
  return (
    <div class="starts">
      <label class="check">
        <input
          type="checkbox"
          checked={isLosing}
          onChange={() => {
            setLosing(!isLosing);
            if (dates.coverageEnds !== undefined) onChange({});
          }}
        />
        {t('I’m losing other coverage')}
      </label>
      {isLosing && (
        <Field for="coverageEnds" label={t('Last day of that coverage')}>
          <input
            id="coverageEnds"
            type="date"
            required
            min={`${year - 1}-01-01`}
            max={`${year + 1}-12-31`}
            defaultValue={dates.coverageEnds}
            onInput={({ currentTarget: { value, validity } }) =>
              onChange({ coverageEnds: validity.valid ? readDay(value) : undefined })
            }
          />
        </Field>
      )}
      {choices.includes(start) && (
        <p>
          <label for="start">{t('Coverage starts')}</label>
          <select
            id="start"
            value={start}
            onChange={({ currentTarget }) => onChange({ ...dates, start: currentTarget.value })}
          >
            {choices.map((day) => (
              <option key={day} value={day}>
                {toLongDay(day, say.language)}
              </option>
            ))}
          </select>
        </p>
      )}
    </div>
  );
}

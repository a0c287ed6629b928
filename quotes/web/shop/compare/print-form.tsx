import { t } from '../../../../web/language.ts';
import { site } from '../../../../web/site.ts';
import { Icon } from '../../../../web/ui/icon.tsx';
import type { Letterhead, useAgency } from '../../ui/print/agency.ts';
import { NameField } from '../../ui/print/name-field.tsx';

export interface Printout {
  readonly client: string;
  /** Whether all benefits are attached. */
  readonly isComplete: boolean;
}

/** Prints a comparison. Brokers can add their letterhead. The names are sent nowhere. */
export function PrintForm(props: {
  readonly printout: Printout;
  readonly letterhead: ReturnType<typeof useAgency>;
  readonly onChange: (printout: Printout) => void;
}) {
  const { printout, letterhead, onChange } = props;
  const field = (name: keyof Letterhead, label: string) => (
    <NameField
      id={`agency-${name}`}
      label={label}
      value={letterhead.typed[name]}
      onInput={(text) => letterhead.change(name, text)}
    />
  );
  // Brokers also use a public server without signing in.
  const hasLetterhead = site.shoppersOnly !== true;
  return (
    <form
      class="print card part"
      aria-label={t('Print')}
      onSubmit={(event) => {
        event.preventDefault();
        print();
      }}
    >
      <p class="row">
        <button type="submit">
          <Icon of="print" /> {t('Print')}
        </button>
        <label class="check">
          <input
            type="checkbox"
            checked={printout.isComplete}
            onChange={() => onChange({ ...printout, isComplete: !printout.isComplete })}
          />
          {t('Attach all benefits')}
        </label>
      </p>
      <details class="fold">
        <summary>{t('Add names to the printout')}</summary>
        <div class="row">
          <NameField
            id="client"
            label={t('Prepared for')}
            value={printout.client}
            onInput={(client) => onChange({ ...printout, client })}
          />
          {hasLetterhead && (
            <>
              {field('agent', t('Prepared by'))}
              {field('name', t('Agency'))}
              {field('phone', t('Agency’s phone'))}
            </>
          )}
        </div>
        {hasLetterhead && letterhead.isRemembered && (
          <small>{t('This browser remembers the last three for your next printout.')}</small>
        )}
      </details>
    </form>
  );
}

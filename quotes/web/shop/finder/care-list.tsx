import type { Care } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { findDefaultPrice } from '../../../rules/care/care-years.ts';
import { findTypicalPrice } from '../../../rules/care/typical-prices.ts';
import { say, toServiceName } from '../../messages/language.ts';
import { CountAndPrice, RemoveButton } from './entry-fields.tsx';

/** A person's own list of care. A service counts as soon as it is chosen, so there is no button to forget. */
export function CareList(props: {
  readonly entries: readonly Care[];
  readonly planYear: number;
  readonly onChange: (entries: readonly Care[]) => void;
}) {
  const { entries, planYear, onChange } = props;
  return (
    <>
      <ul>
        {/* The last row is empty. It keeps its key when it gets a service, and so the focus. */}
        {[...entries, undefined].map((entry, index) => (
          <CareRow
            key={index}
            entry={entry}
            planYear={planYear}
            onChange={(...changed) => onChange(entries.toSpliced(index, 1, ...changed))}
          />
        ))}
      </ul>
      {entries.length > 0 && (
        <small>{t('A price that we fill in is only a rough guide. Change it if you know yours.')}</small>
      )}
    </>
  );
}

interface RowProps {
  readonly planYear: number;
  /** Without an entry, it removes the row. */
  readonly onChange: (...entry: Care[]) => void;
}

const toName = (service: string): string =>
  service === 'insulin' ? t('Insulin, priced as a preferred brand drug') : toServiceName(service);

function CareRow({ entry, planYear, onChange }: RowProps & { readonly entry: Care | undefined }) {
  const choose = (service: string) => {
    const price = findTypicalPrice(service, planYear);
    onChange({ service, count: entry?.count ?? 1, ...(price !== undefined && { price }) });
  };
  const isListed = say.services.some(({ code }) => code === entry?.service);
  return (
    <li class="entry">
      <label>
        {entry ? t('Service') : t('More care')}
        <select value={entry?.service ?? ''} onChange={({ currentTarget }) => choose(currentTarget.value)}>
          {!isListed && (
            <option value={entry?.service ?? ''}>
              {entry ? toName(entry.service) : t('Choose a service')}
            </option>
          )}
          {say.services.map(({ code, name }) => (
            <option key={code} value={code}>
              {name}
            </option>
          ))}
        </select>
      </label>
      {entry && <Amounts {...{ entry, planYear, onChange }} />}
    </li>
  );
}

function Amounts({ entry, planYear, onChange }: RowProps & { readonly entry: Care }) {
  const { service, count = 1, price = findDefaultPrice(service, planYear) } = entry;
  const name = toName(service);
  return (
    <>
      {price === undefined && (
        <small>
          {t(
            'We have no typical price for this. Ask the provider’s office, or look at an earlier bill or explanation of benefits.',
          )}
        </small>
      )}
      <CountAndPrice
        {...{ name, count, price }}
        countLabel={t('Times a year')}
        needsPrice
        onCount={(count) => onChange({ ...entry, count })}
        onPrice={(price) => price !== undefined && onChange({ ...entry, price })}
      />
      <RemoveButton name={name} onRemove={onChange} />
    </>
  );
}

import { t } from '../../../../web/language.ts';
import { change } from '../../../../web/ui/filters.tsx';

export function SortBy(props: { readonly sorts: Readonly<Record<string, string>>; readonly value: string }) {
  return (
    <span class="row push">
      <label for="sort" class="wide">
        {t('Sort by')}
      </label>
      <select
        id="sort"
        aria-label={t('Sort by')}
        value={props.value}
        onChange={({ currentTarget }) => change({ sort: currentTarget.value })}
      >
        {Object.entries(props.sorts).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </span>
  );
}

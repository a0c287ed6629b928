import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { navigate, toHref } from '../../../../web/navigation/location.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { Amount, Choices, FilterCheckbox } from '../../../../web/ui/filters.tsx';
import { toLevelName } from '../../../../web/ui/levels.ts';
import { kinds, noFilters, readKind, toFeatureName } from './quotes.ts';
import { useYears } from './years.ts';

/** The controls that narrow the list of a quote. */
export function OfferFilters({ query, quote }: { readonly query: Query; readonly quote: Quote }) {
  const { facets } = quote;
  return (
    <>
      <Choices
        query={query}
        name="metalLevel"
        title={readKind(query) === 'dental' ? t('Coverage level') : t('Metal level')}
        counts={facets?.metalLevel}
        toName={toLevelName}
      />
      <Choices query={query} name="planType" title={t('Plan type')} counts={facets?.planType} />
      <Choices query={query} name="issuer" title={t('Insurer')} counts={facets?.issuer} />
      <Choices
        query={query}
        name="feature"
        title={t('Features')}
        counts={facets?.features}
        toName={toFeatureName}
      />
      <fieldset>
        <legend>{t('Maximum amounts')}</legend>
        <Amount query={query} name="premiumMax" text={`${t('Monthly premium')}, $`} />
        <Amount query={query} name="deductibleMax" text={`${t('Deductible')}, $`} />
      </fieldset>
      <ul>
        <FilterCheckbox query={query} name="exchange" value="any" text={t('Include off-exchange plans')} />
      </ul>
      <KindChoice query={query} />
      <YearChoice quote={quote} />
    </>
  );
}

function KindChoice({ query }: { readonly query: Query }) {
  return (
    <Field for="kind" label={t('Coverage type')}>
      <select
        id="kind"
        value={readKind(query)}
        onChange={({ currentTarget }) =>
          navigate(
            toHref({ ...noFilters, kind: currentTarget.value, compare: '', sort: '', currentPlan: '' }),
          )
        }
      >
        {Object.entries(kinds).map(([name, text]) => (
          <option key={name} value={name}>
            {t(text)}
          </option>
        ))}
      </select>
    </Field>
  );
}

/** The years for which the county has plans, if there is a choice. */
function YearChoice({ quote }: { readonly quote: Quote }) {
  const years = useYears(quote);
  if (years.length < 2) return null;
  return (
    <Field for="planYear" label={t('Year of coverage')}>
      <select
        id="planYear"
        value={quote.planYear}
        onChange={({ currentTarget }) =>
          navigate(toHref({ planYear: currentTarget.value, page: '', compare: '', currentPlan: '' }))
        }
      >
        {years.map((year) => (
          <option key={year} value={year}>
            {year}
          </option>
        ))}
      </select>
    </Field>
  );
}

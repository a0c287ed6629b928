/** The filters by what a member pays: the deductible, the out-of-pocket maximum, and the copay of a service. */
import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { namedServices } from '../../../src/plan/care/service-words.ts';
import type { Name } from '../../address/parameters.ts';
import type { Query } from '../../address/query.ts';
import { Field } from '../../ui/field.tsx';
import { Amount, change, FilterCheckbox } from '../../ui/filters.tsx';
import { Chip } from './chip.tsx';
import { hasService, hasServiceWords, nameService, ranges, readServiceCode } from './search.ts';

const readMoney = (query: Query, name: Name): string | undefined =>
  query.has(name) ? toMoney(Number(query.get(name))) : undefined;

export function CostFilters({ query }: { readonly query: Query }) {
  return (
    <>
      {ranges.map(({ title, min, max }) => {
        const [from, to] = [readMoney(query, min), readMoney(query, max)];
        const bounds = from && to ? `${from} to ${to}` : (from && `from ${from}`) || (to && `up to ${to}`);
        return (
          <Chip key={title} title={title} chosen={bounds ? [`${title} ${bounds}`] : []} isWhole>
            <Amount query={query} name={max} text={`${title} up to, $`} />
            <Amount query={query} name={min} text={`${title} from, $`} />
          </Chip>
        );
      })}
      <CopayFilter query={query} />
    </>
  );
}

function describeCopay(query: Query): string {
  const copay = readMoney(query, 'serviceCopayMax');
  const terms = [copay && `up to ${copay}`, query.has('serviceDeductibleMax') && 'no deductible'];
  return [nameService(query), terms.filter(Boolean).join(', ')].filter(Boolean).join(': ');
}

/** The value of the option for a service that the list of services lacks. No code has a space. */
const otherService = 'other service';

function CopayFilter({ query }: { readonly query: Query }) {
  const isChosen = hasService(query);
  const code = namedServices.find((each) => each.code === readServiceCode(query))?.code;
  const choose = (benefit: string) =>
    change({
      benefit,
      ...(hasServiceWords(query) && { q: '', service: '', serviceName: '', typed: '' }),
      ...(benefit === '' && { serviceCopayMax: '', serviceDeductibleMax: '' }),
    });
  return (
    <Chip title="Copay" chosen={isChosen ? [describeCopay(query)] : []} isWhole>
      <Field for="benefit" label="Service">
        <select
          id="benefit"
          value={code ?? (isChosen ? otherService : '')}
          onChange={({ currentTarget }) => choose(currentTarget.value)}
        >
          <option value="">Choose a service</option>
          {isChosen && code === undefined && <option value={otherService}>{nameService(query)}</option>}
          {namedServices.map((each) => (
            <option key={each.code} value={each.code}>
              {each.name}
            </option>
          ))}
        </select>
      </Field>
      {isChosen ? (
        <>
          <Amount query={query} name="serviceCopayMax" text="Copay up to, $" />
          <ul>
            <FilterCheckbox
              query={query}
              name="serviceDeductibleMax"
              value="0"
              text="Deductible does not apply"
            />
          </ul>
        </>
      ) : (
        <small>For any other service, type its name in the search box.</small>
      )}
    </Chip>
  );
}

import { useState } from 'preact/hooks';
import { findOutside, isImportant, listServices, type Service } from '../../plan/benefits.ts';
import { toPrice } from '../../plan/cost-sharing.ts';
import type { Plan } from '../../plan/types.ts';
import { mayHave } from '../session.ts';
import { EditPrice } from './edit-price.tsx';
import { listTerms } from './terms.ts';

/** What members pay for care, with a form for each price. */
export function Prices({ plan, onSaved }: { readonly plan: Plan; readonly onSaved: () => void }) {
  const services = listServices(plan);
  const { deductible } = plan.planCostShares;
  if (services.length === 0) return null;
  const groups = [
    ['Most used', services.filter(isImportant)],
    ['Other care', services.filter((service) => !isImportant(service))],
  ] as const;
  return (
    <section class="card part" aria-labelledby="pay">
      <div>
        <h2 id="pay">What you pay for care</h2>
        {deductible > 0 && (
          <p class="soft">“After deductible” means you pay the full cost until you meet your deductible.</p>
        )}
        {groups.map(
          ([name, own]) =>
            own.length > 0 && (
              <>
                <h3>{name}</h3>
                <ul class="lines">
                  {own.map((service) => (
                    <PriceLine key={service.id} plan={plan} service={service} onSaved={onSaved} />
                  ))}
                </ul>
              </>
            ),
        )}
      </div>
    </section>
  );
}

function PriceLine(given: { readonly plan: Plan; readonly service: Service; readonly onSaved: () => void }) {
  const { plan, service, onSaved } = given;
  const [isOpen, setOpen] = useState(false);
  const outside = findOutside(service);
  const notes = [...listTerms(service), ...(outside ? [`Out of network: ${toPrice(outside)}`] : [])];
  const line = (
    <>
      <span>
        {service.name}
        {notes.map((note) => (
          <small key={note}>{note}</small>
        ))}
      </span>
      <b>{toPrice(service)}</b>
    </>
  );
  // Services of the older form have no shares, and a deductible of their own.
  const isBenefit = plan.benefits?.some(({ objectId }) => objectId === service.id);
  if (!isBenefit || !mayHave('plans:write'))
    return (
      <li>
        <p>{line}</p>
      </li>
    );
  return (
    <li>
      <details name="price" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{line}</summary>
        {isOpen && (
          <EditPrice
            plan={plan}
            service={service}
            onSaved={() => {
              setOpen(false);
              onSaved();
            }}
          />
        )}
      </details>
    </li>
  );
}

import { findOutside, isImportant, listServices, type Service } from '../../../../src/plan/care/benefits.ts';
import type { Plan } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { Breakable } from '../../../../web/ui/parts.tsx';
import { say } from '../../messages/language.ts';
import { GlossaryButton, Term, toPriceTerm } from '../../ui/glossary.tsx';
import { listTerms } from '../../ui/service-terms.ts';

/** What members pay for care. */
export function Prices({ plan }: { readonly plan: Plan }) {
  const services = listServices(plan);
  const { deductible } = plan.planCostShares;
  if (services.length === 0) return null;
  const groups = [
    [t('Most used'), services.filter(isImportant)],
    [t('Other care'), services.filter((service) => !isImportant(service))],
  ] as const;
  return (
    <section class="card part" aria-labelledby="pay">
      <div>
        <h2 id="pay">{t('What you pay for care')}</h2>
        <p class="soft">
          {t('These are in-network prices.')}{' '}
          {deductible > 0 &&
            services.some((each) => each.deductibleApplies === 'first' && each.ownDeductible === undefined) &&
            t('“After deductible” means you pay the full cost until you meet your deductible.')}
        </p>
        <p class="row screen">
          {services.some(findOutside) && <OutsideBox />}
          <GlossaryButton />
        </p>
        {groups.map(
          ([name, own]) =>
            own.length > 0 && (
              <>
                <h3>{name}</h3>
                <ul class="lines">
                  {own.map((service) => (
                    <PriceLine key={service.id} service={service} />
                  ))}
                </ul>
              </>
            ),
        )}
      </div>
    </section>
  );
}

/** While it is checked, the style sheet shows what has the class `outside`. */
export function OutsideBox() {
  return (
    <label class="check">
      <input type="checkbox" id="outside" />
      {t('Show out-of-network prices')}
    </label>
  );
}

function PriceLine({ service }: { readonly service: Service }) {
  const outside = findOutside(service);
  return (
    <li>
      <p>
        <span>
          <Breakable text={say.benefit(service)} />
        </span>
        <span>
          <Term of={toPriceTerm(service)} isInList>
            <b>{say.price(service)}</b>
          </Term>
          {listTerms(service).map((note) => (
            <small key={note}>{note}</small>
          ))}
          {outside !== undefined && (
            <small class="outside">
              {t('Out of network')}: {say.price(outside)}
            </small>
          )}
        </span>
      </p>
    </li>
  );
}

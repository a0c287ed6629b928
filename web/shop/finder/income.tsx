import { toMoney } from '../../../insurance/rules/care/cost-sharing.ts';
import type { Quote } from '../../../src/plan/types.ts';
import type { Query } from '../../address/query.ts';
import { readShopper } from '../../address/shopper.ts';
import { t } from '../../messages/language.ts';
import { readAmount, toAmountAttributes } from '../../ui/amount.ts';
import { Note } from '../../ui/note.tsx';
import { changeShopper } from './change-shopper.ts';

/** Reads an `IncomeInput`. */
export const readIncome = (form: HTMLFormElement, name: string): number | undefined =>
  readAmount(`${new FormData(form).get(name) ?? ''}`);

export function IncomeInput(props: {
  readonly id: string;
  readonly name: string;
  readonly amount: number | undefined;
  readonly describedBy?: string;
}) {
  const { amount } = props;
  return (
    <input
      id={props.id}
      name={props.name}
      placeholder="$"
      {...toAmountAttributes()}
      aria-describedby={props.describedBy}
      defaultValue={Number.isFinite(amount) ? toMoney(amount) : ''}
    />
  );
}

/** Changes one income, without the whole form of the household. */
export function IncomeForm(props: {
  readonly query: Query;
  readonly name: 'income' | 'previousIncome';
  readonly label: string;
}) {
  const { name } = props;
  const shopper = readShopper(props.query);
  const id = `only-${name}`;
  return (
    <form
      class="inline row screen"
      onSubmit={(event) => {
        event.preventDefault();
        changeShopper({ ...shopper, [name]: readIncome(event.currentTarget, name) });
      }}
    >
      <label for={id}>{props.label}</label>
      <IncomeInput key={shopper[name]} id={id} name={name} amount={shopper[name]} />
      <button type="submit">{t('Update')}</button>
    </form>
  );
}

/** Asks for the income if a quote has full prices for lack of it, as after opening a shared link. */
export function AddIncome({ query, quote }: { readonly query: Query; readonly quote: Quote }) {
  if (quote.assumptions.every(({ code }) => code !== 'no-income')) return null;
  return (
    <Note text={t('These prices are before any tax credit. Most people get one.')}>
      <IncomeForm query={query} name="income" label={t('Add your yearly income')} />
    </Note>
  );
}

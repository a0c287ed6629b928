import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { readAmount, toAmountAttributes } from '../../../../web/ui/amount.ts';
import { readShopper } from '../../address/shopper.ts';
import { Note } from '../../ui/note.tsx';
import { type AmountName, type Answering, toAmountText } from './answers.ts';
import { changeShopper } from './change-shopper.ts';

/** A field for dollars in the household's form. */
export function AmountInput(props: Answering & { readonly name: AmountName; readonly describedBy?: string }) {
  const { name } = props;
  return (
    <input
      id={name}
      placeholder="$"
      {...toAmountAttributes()}
      aria-describedby={props.describedBy}
      value={props.answers[name]}
      onInput={({ currentTarget }) => props.onChange({ [name]: currentTarget.value })}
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
        changeShopper({ ...shopper, [name]: readAmount(`${new FormData(event.currentTarget).get(name)}`) });
      }}
    >
      <label for={id}>{props.label}</label>
      <input
        key={shopper[name]}
        id={id}
        name={name}
        placeholder="$"
        {...toAmountAttributes()}
        defaultValue={toAmountText(shopper[name])}
      />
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

import type { Price } from '../../../src/plan/care/cost-sharing.ts';

const choices = [
  ['first', 'Applies'],
  ['no', 'Does not apply'],
] as const;

/** Stands below a price that does not say whether the deductible applies. */
export function DeductibleChoice(props: {
  /** The name of the cell. */
  readonly label: string;
  readonly mentionsQuotes: boolean;
  /** Undefined for those who may only read. */
  readonly onChoose: ((term: NonNullable<Price['deductibleApplies']>) => void) | undefined;
}) {
  const { label, mentionsQuotes, onChoose } = props;
  return (
    <small class="choice">
      <span>Deductible not stated{mentionsQuotes && ', so quotes cannot use this price'}.</span>
      {onChoose &&
        choices.map(([term, text]) => (
          // Tab goes from cell to cell. With a keyboard, people type the term after the amount.
          <button key={term} type="button" tabIndex={-1} onClick={() => onChoose(term)}>
            {text}
            <span class="hide">: {label}</span>
          </button>
        ))}
      {onChoose && <span class="hide">Or add “after deductible” or “no deductible” to the price.</span>}
    </small>
  );
}

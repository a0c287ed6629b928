/** The controls that an entry of a shopper's care and one of their drugs have in common. */

import { t } from '../../../../web/language.ts';
import { readAmount, toAmountAttributes } from '../../../../web/ui/amount.ts';
import { onFirstTap } from '../../../../web/ui/first-tap.ts';
import { showUnlessTyping } from '../../../../web/ui/typed.ts';

/** Asks how often something is needed, and what it costs each time. */
export function CountAndPrice(props: {
  readonly name: string;
  readonly countLabel: string;
  readonly count: number;
  readonly price: number | undefined;
  readonly needsPrice: boolean;
  readonly onCount: (count: number) => void;
  readonly onPrice: (price: number | undefined) => void;
}) {
  return (
    <>
      <label>
        <span class="hide">{props.name}: </span>
        {props.countLabel}
        <input
          type="number"
          required
          min={0}
          max={1_000}
          ref={showUnlessTyping(props.count)}
          onChange={({ currentTarget: input }) =>
            input.reportValidity() && props.onCount(input.valueAsNumber)
          }
        />
      </label>
      <label>
        <span class="hide">{props.name}: </span>
        {t('Full price, $')}
        <input
          {...toAmountAttributes()}
          required={props.needsPrice}
          placeholder={props.needsPrice ? undefined : t('(optional)')}
          ref={showUnlessTyping(props.price)}
          onChange={({ currentTarget: input }) =>
            input.reportValidity() && props.onPrice(readAmount(input.value))
          }
        />
      </label>
    </>
  );
}

export const RemoveButton = (props: { readonly name: string; readonly onRemove: () => void }) => (
  <button type="button" class="plain" onClick={onFirstTap(props.onRemove)}>
    {t('Remove')}
    <span class="hide"> {props.name}</span>
  </button>
);

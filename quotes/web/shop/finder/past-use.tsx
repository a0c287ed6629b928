import { t } from '../../../../web/language.ts';
import type { ShopperPerson } from '../../address/shopper.ts';
import { Options } from '../../ui/options.tsx';
import { pastUseTexts } from './summary.ts';

/** The only question about health. Last year's care predicts next year's better than age does. */
export function PastUse(props: {
  readonly name: string;
  readonly label: string;
  readonly value: ShopperPerson['pastUse'];
  readonly onChange: (value: ShopperPerson['pastUse']) => void;
}) {
  const { low, medium, high } = pastUseTexts;
  return (
    <div class="question">
      <b aria-hidden="true">{props.label}</b>
      <small>{t('Optional. Count each visit and refill.')}</small>
      <Options
        {...props}
        texts={{ low: t(low), medium: t(medium), high: t(high) }}
        onClear={() => props.onChange(undefined)}
      />
    </div>
  );
}

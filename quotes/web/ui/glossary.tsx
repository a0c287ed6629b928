/** Explains the terms of health insurance where they appear. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../../web/language.ts';
import { OnDemand } from '../../../web/ui/on-demand.tsx';
import { Metal } from '../../../web/ui/parts.tsx';
import { openSheet, Sheet } from '../../../web/ui/sheet.tsx';
import type { TermName } from './definitions.tsx';

export type { TermName };

export const toPlanTypeTerm = (type = ''): TermName | undefined =>
  (['HMO', 'EPO', 'PPO', 'POS'] as const).find((name) => name === type.toUpperCase());

/** Of all prices, only a percentage needs an explanation. */
export const toPriceTerm = (price: { readonly coinsurance?: number | undefined }): TermName | undefined =>
  price.coinsurance ? 'coinsurance' : undefined;

let explain = (_term?: TermName): void => {};

interface Reach {
  /** Takes the term out of the tab order. In a long list, keyboard users get one `GlossaryButton` instead. */
  readonly isInList?: boolean | undefined;
}

/** Explains a term when it is pressed. Without a term, it is only its text. */
export function Term(
  props: Reach & { readonly of: TermName | undefined; readonly children: ComponentChildren },
) {
  const { of: name, children } = props;
  if (name === undefined) return <>{children}</>;
  return (
    <button
      type="button"
      class="term"
      aria-haspopup="dialog"
      tabIndex={props.isInList ? -1 : 0}
      onClick={() => explain(name)}
    >
      {children}
    </button>
  );
}

export function toMetalTerm(level = '', variant = '01'): TermName | undefined {
  if (['04', '05', '06'].includes(variant)) return 'reduced';
  if (/catastrophic/i.test(level)) return 'catastrophic';
  return /bronze|silver|gold|platinum/i.test(level) ? 'metal' : undefined;
}

export function ExplainedMetal(
  props: Reach & { readonly level: string | undefined; readonly variant: string | undefined },
) {
  const { variant } = props;
  return (
    <Term of={toMetalTerm(props.level, variant)} isInList={props.isInList}>
      {/* The Marketplace, too, calls an expanded bronze plan Bronze. */}
      <Metal level={props.level?.replace(/^Expanded /, '')} variant={variant} />
    </Term>
  );
}

export function PlanType({ type, isInList }: Reach & { readonly type: string | undefined }) {
  return (
    <Term of={toPlanTypeTerm(type)} isInList={isInList}>
      {type}
    </Term>
  );
}

export function GlossaryButton() {
  return (
    <button type="button" class="link" onClick={() => explain()}>
      {t('What the terms mean')}
    </button>
  );
}

/** The one sheet in which all terms are explained. */
export function Glossary() {
  const [term, setTerm] = useState<TermName>();
  explain = (chosen) => {
    setTerm(chosen);
    openSheet('glossary');
  };
  return (
    <Sheet id="glossary" label={t('What the terms mean')}>
      <OnDemand load={() => import('./definitions.tsx')}>
        {({ Definitions }) => <Definitions of={term} />}
      </OnDemand>
    </Sheet>
  );
}

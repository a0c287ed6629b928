import { CostTable } from './cost-table.tsx';
import { DetailTable } from './detail-table.tsx';
import type { Editor } from './editor.ts';
import type { Field } from './field.ts';
import { RateTables } from './rate-tables.tsx';

const tabs = { 'Cost sharing': CostTable, Rates: RateTables, 'Name and documents': DetailTable };

export type Tab = keyof typeof tabs;

export function findTab({ key }: Field): Tab {
  if (key.startsWith('/premiums/')) return 'Rates';
  return /^\/(?:planCostShares|benefits|linkedPlanServices)\//.test(key)
    ? 'Cost sharing'
    : 'Name and documents';
}

export function Tabs(props: {
  readonly editor: Editor;
  readonly tab: Tab;
  readonly onTab: (tab: Tab) => void;
  /** Undefined if the plan has no year. */
  readonly onLastYear: ((isShown: boolean) => void) | undefined;
  readonly note: string | undefined;
}) {
  const { editor, tab, onLastYear } = props;
  const Table = tabs[tab];
  // `Object.keys` forgets the type of the keys.
  const names = Object.keys(tabs) as Tab[];
  return (
    <section class="card" aria-label="The plan">
      <div class="row tabs">
        {names.map((name) => (
          <button
            key={name}
            type="button"
            class="link"
            aria-pressed={name === tab}
            onClick={() => props.onTab(name)}
          >
            {name}
          </button>
        ))}
        {onLastYear && (
          <label class="check push">
            <input type="checkbox" onChange={({ currentTarget }) => onLastYear(currentTarget.checked)} />
            Show last year
          </label>
        )}
      </div>
      {props.note && (
        <p class="callout" role="status">
          {props.note}
        </p>
      )}
      <Table editor={editor} />
    </section>
  );
}

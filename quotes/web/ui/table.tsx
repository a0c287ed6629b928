import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

export type Column<Item> = readonly [title: string, show: (item: Item) => ComponentChildren];

const rowsAtOnce = 50;

/** The first column names each row. */
export function Table<Item>(props: {
  readonly columns: readonly Column<Item>[];
  readonly items: readonly Item[];
}) {
  const { columns, items } = props;
  const [shown, setShown] = useState(rowsAtOnce);
  return (
    <div class="card">
      <table class="plans">
        <thead>
          <tr>
            {columns.map(([title]) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {items.slice(0, shown).map((item, row) => (
            <tr key={row}>
              {columns.map(([title, show], at) =>
                at === 0 ? (
                  <th key={title} scope="row">
                    {show(item)}
                  </th>
                ) : (
                  <td key={title} data-label={title}>
                    {show(item)}
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {items.length > shown && (
        <button class="plain" type="button" onClick={() => setShown(shown + rowsAtOnce)}>
          Show more ({items.length.toLocaleString('en-US')} in all)
        </button>
      )}
    </div>
  );
}

/** Renders a table cell's main value, with a detail in small print below it. */
export function showBoth(main: ComponentChildren, below: string | undefined) {
  return (
    <>
      {main} <small>{below}</small>
    </>
  );
}

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Correction } from '../../../files/columns/corrections.ts';
import type { ReviewedColumn, ReviewedValue } from '../../../files/columns/review.ts';

export type Correct = (...corrections: readonly Correction[]) => void;

/** Shows how each column of a census, a client list, or a sheet of plans is read, and lets the user correct its values. */
export function ColumnTable(props: {
  readonly columns: readonly ReviewedColumn[];
  readonly correct: Correct;
  /** Renders the controls under "Read as." */
  readonly children: (column: ReviewedColumn) => ComponentChildren;
}) {
  return (
    <div class="card">
      <table class="columns">
        <thead>
          <tr>
            <th scope="col">Column</th>
            <th scope="col">Read as</th>
            <th scope="col">Values</th>
          </tr>
        </thead>
        <tbody>
          {props.columns.map((column, at) => (
            <tr key={at} class={column.question && 'note'}>
              <th scope="row">{column.header}</th>
              <td>{props.children(column)}</td>
              <td>
                <ul class="row">
                  {column.values.map((value) => (
                    <li key={value.text}>
                      <Value column={column} value={value} correct={props.correct} />
                    </li>
                  ))}
                </ul>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Value(props: {
  readonly column: ReviewedColumn;
  readonly value: ReviewedValue;
  readonly correct: Correct;
}) {
  const { header, choices } = props.column;
  const { text, readAs = '', isUnreadable, isCorrected } = props.value;
  const input = useRef<HTMLInputElement>(null);
  // The result may differ from what was typed: where the plan pays the percentages, 80% is 20% coinsurance.
  useLayoutEffect(() => {
    if (input.current !== null && readAs !== '') input.current.value = readAs;
  }, [readAs]);
  const shown = <span class={isUnreadable ? 'value warn' : 'value'}>{text || '(blank)'}</span>;
  if (choices === undefined && !isUnreadable && !isCorrected)
    return (
      <>
        {shown}
        {readAs !== '' && readAs !== text && ` → ${readAs}`}
      </>
    );
  const control = {
    'aria-label': `Read ${text || 'a blank'} in ${header} as`,
    onChange: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      props.correct({ header, value: text, meaning: currentTarget.value }),
  };
  return (
    <>
      {shown} →{' '}
      {choices === undefined ? (
        <input {...control} ref={input} defaultValue={readAs} placeholder="Correct value" />
      ) : (
        <select {...control} value={readAs}>
          {readAs === '' && (
            <option value="" disabled>
              Choose…
            </option>
          )}
          {choices.map((choice) => (
            <option key={choice}>{choice}</option>
          ))}
        </select>
      )}
    </>
  );
}

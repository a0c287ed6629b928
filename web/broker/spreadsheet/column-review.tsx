import { useState } from 'preact/hooks';
import { listMeanings, type Purpose } from '../../../insurance/people-files/census/columns.ts';
import {
  type Correction,
  ignore,
  mergeCorrections,
} from '../../../insurance/people-files/census/corrections.ts';
import {
  describeLayout,
  describeLeftOut,
  type LeftOut,
  type Review,
  type ReviewedColumn,
  type ReviewedValue,
} from '../../../insurance/people-files/census/review.ts';
import type { Loading } from '../../api.ts';
import { Long } from '../../ui/long.tsx';
import { Loaded } from '../../ui/parts.tsx';
import { type Source, saveCorrections, toSource } from './source.ts';

interface Read {
  readonly review: Review;
  readonly stop?: string;
  readonly leftOut?: readonly LeftOut[];
}

interface Props {
  readonly source: Source;
  readonly purpose: Purpose;
  readonly onChange: (source: Source) => void;
}

/** Shows how each column of a file was read, and lets the user correct it. */
export function ColumnReview({ of, ...props }: Props & { readonly of: Loading<Read> }) {
  // After a failure, the last value is that of another file.
  const current = of.error === undefined ? of : { ...of, value: undefined };
  return (
    <div class="review screen">
      <Loaded of={current}>{(read) => <Columns {...props} read={read} />}</Loaded>
    </div>
  );
}

function Columns({
  read: { review, stop, leftOut = [] },
  source,
  purpose,
  onChange,
}: Props & { readonly read: Read }) {
  const correct = (correction: Correction) =>
    onChange(toSource(source.file, mergeCorrections(source.corrections, [correction])));
  const hasQuestions = review.columns.some(({ question }) => question);
  return (
    <section aria-labelledby="review">
      <h2 id="review">How {review.file} was read</h2>
      {review.layout !== undefined && <p>{describeLayout(review.layout)}</p>}
      {stop !== undefined && (
        <p role="alert" class="note banner">
          {hasQuestions ? 'Nothing is quoted until you decide on the marked columns.' : stop}
        </p>
      )}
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
            {review.columns.map((column, at) => (
              <Column key={at} column={column} purpose={purpose} correct={correct} />
            ))}
          </tbody>
        </table>
      </div>
      {review.corrections.length > 0 && (
        <Remember key={source.version} review={review} onReset={() => onChange(toSource(source.file))} />
      )}
      {leftOut.length > 0 && (
        <div class="card part">
          <h3>Left out</h3>
          <Long of={leftOut}>{(each, at) => <p key={at}>{describeLeftOut(each)}</p>}</Long>
        </div>
      )}
    </section>
  );
}

function Remember({ review, onReset }: { readonly review: Review; readonly onReset: () => void }) {
  const [status, setStatus] = useState('');
  const save = (corrections: readonly Correction[]) => {
    try {
      saveCorrections({ headers: review.headers, corrections });
      setStatus('Saved in this browser.');
    } catch {
      setStatus('This browser does not allow saving.');
    }
  };
  return (
    <p class="row">
      <button type="button" onClick={() => save(review.corrections)}>
        Save for files like this
      </button>
      <button
        type="button"
        onClick={() => {
          save([]);
          onReset();
        }}
      >
        Remove all corrections
      </button>
      <span role="status">{status || (review.usesSaved && 'Saved corrections were applied.')}</span>
    </p>
  );
}

type Correct = (correction: Correction) => void;

function Column(props: {
  readonly column: ReviewedColumn;
  readonly purpose: Purpose;
  readonly correct: Correct;
}) {
  const { column, correct } = props;
  const { header, meaning, source, question, values } = column;
  const meanings = new Set(
    [...listMeanings(props.purpose), meaning ?? [], question?.suggestion ?? []].flat(),
  );
  return (
    <tr class={question && 'note'}>
      <th scope="row">{header}</th>
      <td>
        <select
          aria-label={`Read ${header} as`}
          value={question ? '' : (meaning ?? ignore)}
          onChange={({ currentTarget }) => correct({ header, meaning: currentTarget.value })}
        >
          {question && (
            <option value="" disabled>
              Choose…
            </option>
          )}
          <option value={ignore}>{question ? 'Ignore this column' : 'Not used'}</option>
          {[...meanings].map((label) => (
            <option key={label} value={label}>
              {label.replace(/^./, (first) => first.toUpperCase())}
            </option>
          ))}
        </select>
        {question && (
          <small>
            {question.text} {question.suggestion && `It may mean: ${question.suggestion}.`}
          </small>
        )}
        {source === 'values' && <small>Judging by its values</small>}
      </td>
      <td>
        <ul class="row">
          {values.map((value) => (
            <li key={value.text}>
              <Value column={column} value={value} correct={correct} />
            </li>
          ))}
        </ul>
      </td>
    </tr>
  );
}

function Value(props: {
  readonly column: ReviewedColumn;
  readonly value: ReviewedValue;
  readonly correct: Correct;
}) {
  const { header, choices } = props.column;
  const { text, readAs = '', isUnreadable, isCorrected } = props.value;
  const shown = <span class={isUnreadable ? 'value warn' : 'value'}>{text || '(blank)'}</span>;
  if (choices === undefined && !isUnreadable && !isCorrected) return shown;
  const control = {
    'aria-label': `Read ${text || 'a blank'} in ${header} as`,
    onChange: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      props.correct({ header, value: text, meaning: currentTarget.value }),
  };
  return (
    <>
      {shown} →{' '}
      {choices === undefined ? (
        <input {...control} defaultValue={readAs} placeholder="Correct value" />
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

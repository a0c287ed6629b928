import { useState } from 'preact/hooks';
import { type Correction, ignore, mergeCorrections } from '../../../../files/columns/corrections.ts';
import { describeLayout, type Review, type ReviewedColumn } from '../../../../files/columns/review.ts';
import type { EncodingQuestion } from '../../../../files/text/encoding-question.ts';
import type { Loading } from '../../../../web/api.ts';
import { AskEncoding } from '../../../../web/ui/ask-encoding.tsx';
import { ColumnTable, type Correct } from '../../../../web/ui/columns/column-table.tsx';
import { Long } from '../../../../web/ui/long.tsx';
import { Loaded } from '../../../../web/ui/parts.tsx';
import { listMeanings, type Purpose } from '../../../people-files/census/columns.ts';
import { describeLeftOut, type LeftOut } from '../../../people-files/census/review.ts';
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

/** Shows how a file and each of its columns was read, and lets the user correct it. */
export function ColumnReview({
  of,
  ...props
}: Props & { readonly of: Loading<Read | { readonly encodingQuestion: EncodingQuestion }> }) {
  const { source, onChange } = props;
  // After a failure, the last value is that of another file.
  const current = of.error === undefined ? of : { ...of, value: undefined };
  const asked =
    !current.isOld && current.value && 'encodingQuestion' in current.value
      ? current.value.encodingQuestion
      : undefined;
  const encoding = source.encoding ?? asked;
  return (
    <div class="review screen">
      {encoding && (
        <AskEncoding
          of={encoding}
          onChoose={(chosen) => onChange(toSource(source.file, [], { ...encoding, chosen }))}
        />
      )}
      <Loaded of={current}>{(read) => 'review' in read && <Columns {...props} read={read} />}</Loaded>
    </div>
  );
}

function Columns({
  read: { review, stop, leftOut = [] },
  source,
  purpose,
  onChange,
}: Props & { readonly read: Read }) {
  const correct: Correct = (...corrections) =>
    onChange(toSource(source.file, mergeCorrections(source.corrections, corrections), source.encoding));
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
      <ColumnTable columns={review.columns} correct={correct}>
        {(column) => <Meaning column={column} purpose={purpose} correct={correct} />}
      </ColumnTable>
      {review.corrections.length > 0 && (
        <Remember
          key={source.version}
          review={review}
          onReset={() => onChange(toSource(source.file, [], source.encoding))}
        />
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

function Meaning(props: {
  readonly column: ReviewedColumn;
  readonly purpose: Purpose;
  readonly correct: Correct;
}) {
  const { column, correct } = props;
  const { header, meaning, source, question } = column;
  const meanings = new Set(
    [...listMeanings(props.purpose), meaning ?? [], question?.suggestion ?? []].flat(),
  );
  return (
    <>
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
    </>
  );
}

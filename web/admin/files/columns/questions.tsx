import { type CatalogReview, toDefault } from '../../../../files/plans/catalog/review-types.ts';
import { correctColumns } from '../session.ts';
import { fieldLabels } from './menu.tsx';
import { TextInput } from './text-input.tsx';

/** What only a person can say about a sheet, each with the controls that answer it. */
export function Questions({ of: { questions } }: { readonly of: CatalogReview }) {
  if (questions.length === 0) return null;
  return (
    <div class="card part note">
      <h2>Questions</h2>
      {questions.map(({ text, answers, defaultFor, isOptional }) => (
        <fieldset key={text}>
          <legend>
            {text} {isOptional && <small>Optional</small>}
          </legend>
          <div class="row">
            {defaultFor !== undefined && <Default name={defaultFor} text="" />}
            {answers.map(({ label, corrections }) => (
              <button key={label} type="button" onClick={() => correctColumns(...corrections)}>
                {label}
              </button>
            ))}
            {defaultFor === undefined && answers.length === 0 && <small>Choose under “Read as” below.</small>}
          </div>
        </fieldset>
      ))}
    </div>
  );
}

/** The defaults that are settled. They stay in view, so that they can be changed. */
export function Defaults({ of: { defaults, questions } }: { readonly of: CatalogReview }) {
  const settled = Object.entries(defaults).filter(([name]) =>
    questions.every(({ defaultFor }) => defaultFor !== name),
  );
  if (settled.length === 0) return null;
  return (
    <div class="row">
      {settled.map(([name, text]) => (
        <Default key={name} name={name} text={text} />
      ))}
    </div>
  );
}

function Default({ name, text }: { readonly name: string; readonly text: string }) {
  const label = `Default ${fieldLabels.get(name)?.toLowerCase() ?? name}`;
  return (
    <span class="row">
      {label}
      <TextInput label={label} value={text} onChange={(typed) => correctColumns(toDefault(name, typed))} />
    </span>
  );
}

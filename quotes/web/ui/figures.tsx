import { Term, type TermName } from './glossary.tsx';

/** One of the main amounts of a plan or a renewal. */
export interface Figure {
  readonly name: string;
  readonly term?: TermName;
  readonly text: string;
  /** Undefined unless it is known, and holds for the whole household. */
  readonly amount: number | undefined;
  readonly notes: readonly string[];
}

export function Figures({ of: figures }: { readonly of: readonly Figure[] }) {
  return (
    <dl class="amounts">
      {figures.map(({ name, term, text, notes }) => (
        <div key={name}>
          <dt>
            <Term of={term}>{name}</Term>
          </dt>
          <dd>
            <b>{text}</b>
            {notes.map((note) => (
              <small key={note}>{note}</small>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}

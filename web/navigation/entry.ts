/** What an entry of the browser's history holds besides its address. The keys are those of `private-parts.ts`. */
export interface Entry {
  /** Stands for the private parameters. */
  readonly key?: string | undefined;
  /** Stands for what has been typed into a form. */
  readonly draft?: string | undefined;
  /** Whether a sheet was opened here, and has added the next entry. */
  readonly isBelowSheet?: boolean;
}

export const readEntry = (): Entry => history.state ?? {};

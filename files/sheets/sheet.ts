/** A table to be written to a workbook. It is plain data, so that the page can hand it to its worker. */

/** Undefined is a blank cell. A text stays a text, even if it looks like a number or a formula. */
export type SheetCell = string | number | undefined;

export interface SheetColumn {
  readonly title: string;
  /** How its numbers are shown. `money` is in dollars, and a `percent` of 0.125 shows as 12.5%. */
  readonly format?: 'money' | 'percent' | undefined;
}

export interface Sheet {
  /** At most 31 characters, and none of `[]/\:*?`. */
  readonly name: string;
  readonly columns: readonly SheetColumn[];
  readonly rows: readonly (readonly SheetCell[])[];
}

/** A column of a table that has one row for each item. */
export interface ItemColumn<Item> extends SheetColumn {
  readonly value: (item: Item) => SheetCell;
}

export function toSheet<Item>(
  name: string,
  columns: readonly ItemColumn<Item>[],
  items: readonly Item[],
): Sheet {
  return {
    name,
    columns: columns.map(({ title, format }) => ({ title, format })),
    rows: items.map((item) => columns.map(({ value }) => value(item))),
  };
}

export type Facts = readonly (readonly [topic: string, detail: SheetCell])[];

/** Returns the sheet that says what the others show, and what they leave out. */
export function toAboutSheet(facts: Facts): Sheet {
  return { name: 'About', columns: [{ title: 'Topic' }, { title: 'Detail' }], rows: facts };
}

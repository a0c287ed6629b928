/** Finds the rows of a sheet that a filter may have hidden. See `autoFilter` in ECMA-376, part 1, section 18.3.1.2. */
import { type Attributes, isTrue, type XmlListener } from './xml.ts';

const criteria = ['filters', 'customFilters', 'top10', 'dynamicFilter', 'colorFilter', 'iconFilter'];
/** Each hidden row is compared with all filters. */
const maxFilters = 100;

/** Listens to the XML of a sheet, and to that of its tables, each of which can have a filter of its own. */
export class Filters implements XmlListener {
  /** The first and last row of each filter that has criteria, counted from 0. */
  readonly #active: { readonly top: number; readonly bottom: number }[] = [];
  #reference: string | undefined;
  /** A saved view has a filter, too, which does not apply while the view is closed. */
  #isInView = false;
  #isFilterMode = false;

  open(name: string, attributes: () => Attributes): void {
    if (name === 'sheetPr') this.#isFilterMode = isTrue(attributes()['filterMode']);
    else if (name === 'customSheetView') this.#isInView = true;
    else if (name === 'autoFilter' && !this.#isInView) this.#reference = attributes()['ref'];
    else if (this.#reference !== undefined && criteria.includes(name)) {
      // A reference to whole columns, such as `A:F`, has no numbers.
      const [top = 1, bottom = Number.POSITIVE_INFINITY] = this.#reference.match(/\d+/g)?.map(Number) ?? [];
      if (this.#active.length < maxFilters) this.#active.push({ top: top - 1, bottom: bottom - 1 });
      this.#reference = undefined;
    }
  }

  close(name: string): void {
    if (name === 'customSheetView') this.#isInView = false;
    else if (name === 'autoFilter') this.#reference = undefined;
  }

  /** A file does not say whether a row within a filter's range was also hidden by hand. */
  covers(row: number): boolean {
    // Excel's advanced filter has no `autoFilter`.
    if (this.#active.length === 0) return this.#isFilterMode;
    return this.#active.some(({ top, bottom }) => row > top && row <= bottom);
  }
}

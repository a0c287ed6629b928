/** Parts of names as earlier years and state exchanges write them, and as the federal files do today. */
const spellings = [
  ['effictive', 'effective'],
  ['subjected', 'subj'],
  ['quantity', 'qty'],
  ['dedoutcomb', 'dedcomb'],
  ['plandesigntype', 'designtype'],
  ['issuername', 'issuermarketplacemarketingname'],
] as const;

function squash(name: string): string {
  const letters = name.toLowerCase().replaceAll(/[^a-z0-9]/g, '');
  return spellings.reduce((text, [other, usual]) => text.replace(other, usual), letters);
}

/** The header of a file of CMS. Finds columns by their federal name, whatever the capitals, spaces and spelling. */
export class CmsColumns extends Map<string, number> {
  constructor(header: readonly string[]) {
    super(header.map((name, index) => [squash(name), index]));
  }

  /** Returns -1 if there is no such column. */
  override get(name: string): number {
    const known = super.get(name);
    if (known !== undefined) return known;
    const index = super.get(squash(name)) ?? -1;
    // Every row asks again.
    this.set(name, index);
    return index;
  }

  /** Returns the first of the names that the file lacks. A name may be several, separated by " or ". */
  findMissing(names: readonly string[]): string | undefined {
    return names.find((name) => name.split(' or ').every((each) => this.get(each) < 0));
  }
}

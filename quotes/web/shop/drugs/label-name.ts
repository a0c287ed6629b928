/** Shortens RxNorm names to what a prescription label says, keeping everything that tells two medicines apart. */

const edits: readonly (readonly [RegExp, string])[] = [
  [/ \[.*\]$/, ''],
  [/ \(oral (?:pill|tablet|capsule)\)/, ''],
  // RxNorm names no dose for Ozempic's 3 ml pens, each of which holds four.
  [
    /(?<!1\.5 ml.*)(?:3 ml )?(?:semaglutide )?1\.34 mg\/ml pen injector(?: 3 ml| \(.*\b1 mg\/dose\))?$/,
    '1 mg pen',
  ],
  [/(?:3 ml )?(?:semaglutide )?2\.68 mg\/ml pen injector(?: 3 ml)?$/, '2 mg pen'],
  // Pens are known by their dose, which comes first in a drug list's name and last in the search's name.
  [/([\d.]+ mg(?:, [\d.]+ mg)*) dose .*/, '$1 pen'],
  [/[\d.]+ mg\/ml pen injector \((.*) mg\/dose\)/, '$1 mg pen'],
  [/^(\d+) hr (.*)extended release/, '$2$1-hour ER'],
  [/extended release/, 'ER'],
  [/ oral (tablet|capsule)/, ' $1'],
];

/** A brand's injector is for a single use, so 0.5 ml of 10 mg/ml is a dose of 5 mg. */
const oneDose = /(?<=[a-z)] )([\d.]+) ml [a-z-]+ ([\d.]+) mg\/ml(?= auto-injector| prefilled syringe)/;

export const toDose = (text: string): string =>
  edits
    .reduce((edited, [pattern, replacement]) => edited.replace(pattern, replacement), text.toLowerCase())
    .replace(
      oneDose,
      (_, ml: string, rate: string) => `${Number((Number(ml) * Number(rate)).toPrecision(3))} mg/${ml} ml`,
    );

export function toLabelName(name: string): string {
  const text = toDose(name).replaceAll(/\b(?:[ecdsx]r|xl|hfa)\b/g, (word) => word.toUpperCase());
  return text.charAt(0).toUpperCase() + text.slice(1);
}

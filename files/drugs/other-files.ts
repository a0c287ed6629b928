/** Names the files that insurers publish beside their `drugs.json`, which are easily taken for it. */

/** Enough to tell. A drug's plans may come before its code, but they have the tier. */
export const beginningBytes = 4_096;

const kinds: readonly (readonly [RegExp, string])[] = [
  [
    /^\s*\{.*"(?:formulary|plan|provider)_urls"\s*:/s,
    "an insurer's index.json, which only links to its files. The drug lists are at its formulary_urls",
  ],
  [
    /^\s*\[.*"(?:marketing_name|summary_url|plan_contact)"\s*:/s,
    "an insurer's plans.json, which has neither drugs nor rates. The drugs are in its drugs.json",
  ],
  [/^\s*\[.*"npi"\s*:/s, "an insurer's providers.json, which has no drugs. They are in its drugs.json"],
];

/** Returns undefined for any other file. */
export function nameOtherFile(beginning: string): string | undefined {
  if (/"(?:rxnorm_id|drug_name|objectId)"\s*:/.test(beginning)) return undefined;
  return kinds.find(([pattern]) => pattern.test(beginning))?.[1];
}

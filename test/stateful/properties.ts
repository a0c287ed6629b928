export const properties = {
  inverse: "an undo equals the model's inverse, or refuses and changes nothing",
  willing: 'without damage or conflict, nothing is refused',
  counts: 'reported counts equal actual changes',
  repeat: 'repeating a standing undo changes nothing',
  stored: "an import's exit code 0 means that every line is stored",
  edits: 'edits survive CMS imports without --overwrite',
  erased: 'no route returns erased text',
  recover: 'recover brings back lost writes, and revives no deliberate deletion',
  named:
    'after recover --write, each confirmed write is in the store, was replaced by someone who saw it, or is named',
  quiet: 'without damage, and after recover --accept, nothing is named',
  restorable: 'after a backup that exits with 0, restore --check passes',
  newer: 'a backup never replaces writes that the store has lost',
  credits: 'tax credits are right or absent',
  edition: 'an edition equals one committed state',
  links: 'a backup and a restore keep every link',
};

/** `failures` has the log of each seed up to its first one. */
export const results = new Map(
  Object.keys(properties).map((name) => [name, { checks: 0, failures: new Map<number, string>() }]),
);

/** A failure does not end the run, because the model goes on from what the store has. */
export function check({ seed, log }, property: keyof typeof properties, holds: boolean, detail = ''): void {
  const result = results.get(property);
  result.checks++;
  if (holds || result.failures.has(seed)) return;
  const repeat = `PLANBASE_TEST_SEEDS=1 ./dev test stateful --seed ${seed}`;
  const advice = `To repeat it, run ${repeat}. If it then passes, it needs the other seeds, which share its IDs.`;
  result.failures.set(seed, [...log, `FAILED ${detail}`, advice].join('\n'));
}

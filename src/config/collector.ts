/** Returns the variables that tune JavaScriptCore's garbage collector, which reads them only when a process starts. */
export const toCollectorVariables = (role: string): Readonly<Record<string, string>> =>
  role === 'api' ? ofApi : ofAll;

/**
 * The collector lets garbage grow with the memory that it believes the machine to have. With less than this, it runs so
 * often that it takes much of a short request's time.
 */
const ofAll = { BUN_JSC_forceRAMSize: '134217728' };

/**
 * The heap is mostly markets and cached plans, which stay, so it needs only 15% of room for garbage. That is 0.13 of the
 * heap. Unless the ratio is lower, every second collection would visit all that stays.
 */
const ofApi = {
  ...ofAll,
  BUN_JSC_largeHeapGrowthFactor: '1.15',
  BUN_JSC_minEdenToOldGenerationRatio: '0.12',
};

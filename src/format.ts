/**
 * The number of the format in which this version creates a store. Processes refuse to work on data of a higher format.
 * Increase it with each change of stored data that earlier versions cannot read.
 */
export const storeFormat = 3;

/**
 * The oldest data format that this version uses without upgrading it. While a store stays in format 2, earlier versions
 * can run beside this one, and a rollback stays possible. A store in format 1 is upgraded (`src/store/upgrade.ts`). New
 * Elasticsearch indices are still labeled with format 2, even if the data in Redis has format 3.
 */
export const sharedFormat = 2;

/** Returns why this version cannot work on data of a higher format, and what to do. */
export function describeNewer(what: string, format: number): string {
  return (
    `${what} has format ${format}, but this version of Planbase reads formats up to ${storeFormat}. ` +
    'Start a newer version. docs/operate/upgrade.md lists the formats.'
  );
}

/** The format of a store into which a backup is being restored. No process works on it. */
export const restoringFormat = 0;

/** The error message for requests during a restore. */
export const restoringDetail = 'The store is being restored from a backup.';

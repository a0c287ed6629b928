/** The options that `fetch` and `update` share, besides the addresses. */
import { join } from 'node:path';
import { userPath } from '../../../cli/user-path.ts';
import type { Instance } from '../../../local/instance.ts';

export const downloadOptions = {
  'rating-areas': {
    value: 'FILE',
    text: 'The rating area of each county, for a state-based exchange that has several.',
  },
  'allow-origin': {
    value: 'ORIGIN',
    text: "Let insurers' URLs lead to this origin, such as your own mirror. All others must be public and use HTTPS.",
  },
  folder: { value: 'FOLDER', text: 'Keep the files in FOLDER/<year>. Default: in the download cache.' },
  'keep-drug-files': {
    value: 'GB',
    text: "Keep at most this much of the insurers' drug files for each plan year, and delete the rest once they are read. Default: all.",
  },
} as const;

/** Returns the folder that has a subfolder for each plan year. */
export const toDownloadFolder = (option: string | undefined, { cacheFolder }: Instance): string =>
  userPath(option ?? join(cacheFolder, 'public-files'));

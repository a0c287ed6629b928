/** The page's side of the worker that reads and writes files: `tasks.ts`. */
import { baseUrl, toAssetUrl } from '../../api.ts';
import { readOrg } from '../../organization.ts';
import { getToken } from '../../session.ts';
import type { Request, Response, Tasks } from './tasks.ts';
import { answerWorker } from './tokens.ts';

export const startWorker = () =>
  answerWorker(new Worker(toAssetUrl('files.js'), { type: 'module' }), getToken);
export const notLoaded = 'The file tools could not be loaded. Reload the page.';

export const toRequest = <Name extends keyof Tasks>(
  name: Name,
  input: Parameters<Tasks[Name]>[0],
  org = readOrg(),
) => ({ name, input, connection: { url: baseUrl, org } }) as Request;

/** Runs a stateless task in its own worker, so that an import can continue meanwhile. */
export function askWorker<Name extends keyof Tasks>(
  name: Name,
  input: Parameters<Tasks[Name]>[0],
): Promise<ReturnType<Tasks[Name]>> {
  const own = startWorker();
  return new Promise<ReturnType<Tasks[Name]>>((resolve, reject) => {
    own.onerror = () => reject(new Error(notLoaded));
    own.onmessage = ({ data }: MessageEvent<Response>) => {
      if ('progress' in data) return;
      if (data.error !== undefined) reject(new Error(data.error));
      // The worker answers with the result of the task.
      else resolve(data.result as ReturnType<Tasks[Name]>);
    };
    own.postMessage(toRequest(name, input));
  }).finally(() => own.terminate());
}

export function saveFile(file: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

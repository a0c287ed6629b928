/** Whether an HTTP status means a failure that lasts until an operator acts, rather than a temporary outage. */
import { describeRefusedCertificate } from './refused-certificate.ts';

export const isRefusingStatus = (status: number): boolean =>
  status >= 300 && status < 500 && ![408, 425, 429].includes(status);

/** Like `describeRefusedCertificate`, for an error of `fetch` or one that it has caused. */
export function describeRefusedTls(error: unknown, server: string, setting: string): string | undefined {
  if (!(error instanceof Error)) return undefined;
  if ('code' in error && error.code === 'EPROTO')
    return `${server} does not accept TLS. Check the scheme and the port in ${setting}.`;
  return (
    describeRefusedCertificate(error, server, setting) ?? describeRefusedTls(error.cause, server, setting)
  );
}

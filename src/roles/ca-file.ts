import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { toReason } from '../lib/error-reason.ts';
import type { Logger } from '../lib/log.ts';

/**
 * Returns a function that makes new TLS connections of this process trust the CAs that the file now has, in place of
 * those that it had before. Bun reads `NODE_EXTRA_CA_CERTS` only once, but a CA can be renewed while a process runs, as
 * Elastic's Kubernetes operator does every year.
 *
 * If the file is missing, empty, or invalid, the function logs that once, and changes nothing. It never throws.
 *
 * @param path the value of `NODE_EXTRA_CA_CERTS`
 */
export function trackCaFile(path: string, logger: Logger): () => void {
  let lastText = readOrEmpty(path);
  // Bun reads the file when it first needs it. This makes it do so now, and after the line above, so that no change can
  // fall between the two readings unnoticed.
  const firstExtra = getCACertificates('extra');
  let others: readonly string[] | undefined;
  return () => {
    const text = readOrEmpty(path);
    if (text === lastText) return;
    lastText = text;
    try {
      const extra = parseCertificates(text);
      // This takes a tenth of a second and 2 MB, so it waits until it is needed.
      others ??= listDefaultsWithout(firstExtra);
      // The option `ca` of a connection would not do, because it replaces the public CAs.
      setDefaultCACertificates([...others, ...extra]);
      logger.info({ path, certificates: extra.length }, 'CA file reloaded');
    } catch (error) {
      logger.warn({ path, reason: toReason(error) }, 'CA file not reloaded, keeping the current CAs');
    }
  };
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

/** Returns the certificates of a PEM file. Throws if there is none, or if one is damaged, as in a half-written file. */
function parseCertificates(text: string): string[] {
  const blocks = text.match(/-----BEGIN (TRUSTED |X509 )?CERTIFICATE-----[^-]*(-----END [^-]*-----)?/g);
  if (blocks === null) throw new Error('The file is missing or unreadable, or has no PEM certificate.');
  return blocks.map((block) => new X509Certificate(block).toString());
}

/**
 * Returns the CAs that the process would trust without the file, so that a CA that is removed from it is no longer
 * trusted. A public CA that was also in the file stays. `tls.rootCertificates` would not do, because it lacks the
 * system's CAs.
 */
function listDefaultsWithout(extra: readonly string[]): string[] {
  const withoutSpaces = (pem: string) => pem.replace(/\s/g, '');
  const removed = new Set(extra.map(withoutSpaces));
  for (const pem of getCACertificates('bundled')) removed.delete(withoutSpaces(pem));
  return getCACertificates('default').filter((pem) => !removed.has(withoutSpaces(pem)));
}

/** OpenSSL's codes for a certificate that no trusted authority has signed. */
const unknownAuthority =
  /^(UNABLE_TO_VERIFY_LEAF_SIGNATURE|UNABLE_TO_GET_ISSUER_CERT(_LOCALLY)?|SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT)$/;

/**
 * Returns why a TLS connection has refused an engine's certificate, with the remedy; undefined for any other error. The
 * text names no host, so that clients may see it.
 *
 * @param setting the variable with the engine's URL
 */
export function describeRefusedCertificate(
  error: unknown,
  engine: string,
  setting: string,
): string | undefined {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `${engine}'s certificate is for another host. Use a host name from the certificate in ${setting}, or issue one that names every node.`;
  if (unknownAuthority.test(code))
    return `${engine}'s certificate is signed by an unknown CA. Set NODE_EXTRA_CA_CERTS to a file with that CA's certificate.`;
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return `${engine}'s certificate has expired or is not valid yet. Renew it, or correct this machine's clock.`;
  if (/^(CERT_|INVALID_(CA|PURPOSE)$)/.test(code))
    return `${engine}'s certificate is invalid (${code}). Issue a new one.`;
  return undefined;
}

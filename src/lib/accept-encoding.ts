/**
 * Whether `Accept-Encoding` (RFC 9110 §12.5.3) asks for gzip. Without the header, the result is false, because such a
 * client may not be able to decompress anything.
 */
export function acceptsGzip(acceptEncoding = ''): boolean {
  const qualities = new Map(
    acceptEncoding.split(',').map((element) => {
      const [coding, weight = 'q=1'] = element.split(';', 2).map((part) => part.trim().toLowerCase());
      return [coding, Number(weight.replace('q=', ''))];
    }),
  );
  const quality = qualities.get('gzip') ?? qualities.get('*') ?? 0;
  return quality > 0 && quality >= (qualities.get('identity') ?? 0);
}

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Returns the search as a shell command. It names `$TOKEN`, so that it can be shared. */
export const toCurl = (apiUrl: string, body: string, path = '/v1/search'): string =>
  `curl ${quote(apiUrl + path)} -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' --data-raw ${quote(body)}`;

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Returns the search as a shell command. It names `$TOKEN`, so that it can be shared. */
export const toCurl = (apiUrl: string, body: string): string =>
  `curl ${quote(`${apiUrl}/v1/search`)} -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' --data-raw ${quote(body)}`;

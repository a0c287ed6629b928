/** What a token says of who is signed in. Not every issuer's tokens say it. */
export interface Claims {
  readonly org?: string;
}

/** Reads the claims of a token, which the API verifies; none if it has another form. */
export function readClaims(token: string): Claims {
  try {
    const text = atob((token.split('.')[1] ?? '').replaceAll('-', '+').replaceAll('_', '/'));
    return JSON.parse(new TextDecoder().decode(Uint8Array.from(text, (char) => char.charCodeAt(0)))) ?? {};
  } catch {
    return {};
  }
}

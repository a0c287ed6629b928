interface Problem {
  readonly title?: string;
  readonly detail?: string;
  readonly errors?: readonly { readonly pointer?: string; readonly detail: string }[];
}

/** Says in one line why the API refused a request. A proxy may have replaced the body with anything. */
export function describeProblem(body: unknown, status: number): string {
  // The body may not be a problem document, which is why every property of `Problem` is optional.
  const { detail = `HTTP ${status}.`, errors: [first] = [] } = (body ?? {}) as Problem;
  return first === undefined || first.detail === detail
    ? detail
    : `${first.pointer?.slice(1) || 'The request'} ${first.detail}.`;
}

/** Returns the detail or title of a refusal (RFC 9457), or `otherwise` if a proxy has responded with something else. */
export async function readReason(response: Response, otherwise = 'no reason was given'): Promise<string> {
  // The body may not be a problem document, which is why every property of `Problem` is optional.
  const problem = (await response.json().catch(() => null)) as Problem | null;
  return problem?.detail ?? problem?.title ?? otherwise;
}

/** Beside other suites, one of thousands of searches may get no CPU in time. One that is always late still fails. */
export async function repeatIfLate(search: () => Promise<Response>, repeats = 3): Promise<Response> {
  const response = await search();
  const isLate = /"the search timed out after \d+ ms"/.test(await response.clone().text());
  return isLate && repeats > 0 ? repeatIfLate(search, repeats - 1) : response;
}

/** Opens the folds around a field that is invalid. Otherwise, the browser would refuse the form without a word. */
export function unfoldInvalid({ target }: Event): void {
  for (let at = target instanceof Element ? target : null; at !== null; at = at.parentElement)
    if (at instanceof HTMLDetailsElement) at.open = true;
}

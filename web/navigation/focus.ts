/** Lets keyboards and screen readers begin at the top of a new view. */
export function focusContent(): void {
  document.querySelector<HTMLElement>('main')?.focus({ preventScroll: true });
  scrollTo(0, 0);
}

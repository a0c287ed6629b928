/** Adds the styles that come with a script. They follow `style.css` and those that were added before, in this order. */
export function adoptStyles(...texts: readonly string[]): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(texts.join(''));
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}

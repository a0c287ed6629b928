/** A style sheet that is imported as text. */
declare module '*.css' {
  const text: string;
  // biome-ignore lint/style/noDefaultExport: A text import has only this.
  export default text;
}

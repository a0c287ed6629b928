/** The bundler includes a CSV file as its text. */
declare module '*.csv' {
  const text: string;
  // biome-ignore lint/style/noDefaultExport: a text import has no other form
  export default text;
}

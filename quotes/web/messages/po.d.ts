/** `catalog.ts` compiles these files. */
declare module '*.po' {
  export const catalog: import('@lingui/core').Messages;
}

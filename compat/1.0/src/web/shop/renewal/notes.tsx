export { Warnings } from '../../../../../../src/web/shop/plan/warnings.tsx';
export * from '../../../../../../src/web/shop/renewal/notes.tsx';

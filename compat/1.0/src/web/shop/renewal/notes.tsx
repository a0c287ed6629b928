export { Warnings } from '../../../../../../web/shop/plan/warnings.tsx';
export * from '../../../../../../web/shop/renewal/notes.tsx';

export { SortBy } from '../../../../../src/web/analyst/position/sort-by.tsx';
export * from '../../../../../src/web/ui/filters.tsx';

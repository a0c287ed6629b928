export { SortBy } from '../../../../../web/analyst/position/sort-by.tsx';
export * from '../../../../../web/ui/filters.tsx';

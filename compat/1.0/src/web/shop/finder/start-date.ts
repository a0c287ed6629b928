export { toYear } from '../../../../../../src/insurance/rules/enrollment/days.ts';
export * from '../../../../../../src/web/shop/finder/start-date.ts';

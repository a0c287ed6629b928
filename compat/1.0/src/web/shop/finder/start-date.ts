export { toYear } from '../../../../../../insurance/rules/enrollment/days.ts';
export * from '../../../../../../web/shop/finder/start-date.ts';

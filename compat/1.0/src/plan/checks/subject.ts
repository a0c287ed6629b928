export * from '../../../../../insurance/rules/checks/subject.ts';
export { hasPrice } from '../../../../../src/plan/has-price.ts';

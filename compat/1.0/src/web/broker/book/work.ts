export { listContradictions } from '../../../../../../src/insurance/people-files/book/groups.ts';
export * from '../../../../../../src/web/broker/book/work.ts';

export { listContradictions } from '../../../../../../insurance/people-files/book/groups.ts';
export * from '../../../../../../web/broker/book/work.ts';

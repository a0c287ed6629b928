export { listCaveats } from '../../../../../../insurance/plan-files/change-sets/undo.ts';
export * from '../../../../../../src/client/change-sets/describe.ts';

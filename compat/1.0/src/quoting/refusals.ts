export * from '../../../../insurance/quoting/refusals.ts';
export { foreignOrg } from '../../../../src/lib/foreign-org.ts';

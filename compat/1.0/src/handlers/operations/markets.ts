export * from '../../../../../insurance/handlers/markets.ts';
export { chooseOrg } from '../../../../../src/handlers/choose-org.ts';

export { chooseOrg } from '../../../../../src/handlers/choose-org.ts';
export * from '../../../../../src/handlers/insurance/markets.ts';

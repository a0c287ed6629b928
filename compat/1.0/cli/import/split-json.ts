export { splitJson } from '../../../../src/insurance/plan-files/json/split-json.ts';

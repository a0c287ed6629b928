export { splitJson } from '../../../../src/client/files/split-json.ts';

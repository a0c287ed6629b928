export { join, type Sentence } from '../../../../../../src/insurance/rules/sentences.ts';
export * from '../../../../../../src/web/broker/book/letter.ts';

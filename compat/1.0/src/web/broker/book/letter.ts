export { join, type Sentence } from '../../../../../../insurance/rules/sentences.ts';
export * from '../../../../../../web/broker/book/letter.ts';

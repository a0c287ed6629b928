export { notCovered, type Price, readPrice, writePrice } from '../../plan/cost-sharing.ts';

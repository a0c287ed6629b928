export {
  type AreaRates,
  describeScaling,
  findBaseRate,
  findRate,
} from '../../../../../../insurance/rules/document/area-rates.ts';
export * from '../../../../../../web/admin/sheet/rate-fields.ts';

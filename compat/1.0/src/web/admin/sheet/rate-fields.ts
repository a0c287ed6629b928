export {
  type AreaRates,
  describeScaling,
  findBaseRate,
  findRate,
} from '../../../../../../src/insurance/rules/document/area-rates.ts';
export * from '../../../../../../src/web/admin/sheet/rate-fields.ts';

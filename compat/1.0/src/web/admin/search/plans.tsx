export { toPlan } from '../../../../../../src/web/admin/console/open-plan.ts';

export { toPlan } from '../../../../../../web/admin/console/open-plan.ts';

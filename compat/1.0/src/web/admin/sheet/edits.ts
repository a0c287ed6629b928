export { findConflicts, settle } from '../../../../../../web/admin/sheet/conflicts.ts';
export * from '../../../../../../web/admin/sheet/edits.ts';
export { addService, type NewService } from '../../../../../../web/admin/sheet/new-service.ts';

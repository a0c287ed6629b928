export { findConflicts, settle } from '../../../../../../src/web/admin/sheet/conflicts.ts';
export * from '../../../../../../src/web/admin/sheet/edits.ts';
export { addService, type NewService } from '../../../../../../src/web/admin/sheet/new-service.ts';

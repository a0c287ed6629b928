export { toRevision } from '../../../../../../src/lib/entity-tag.ts';
export * from '../../../../../../src/web/ui/worker/api.ts';

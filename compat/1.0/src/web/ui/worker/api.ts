export { toRevision } from '../../../../../../src/lib/entity-tag.ts';
export * from '../../../../../../web/ui/worker/api.ts';

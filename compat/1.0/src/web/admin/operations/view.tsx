export { PipelineView as OperationsView } from '../../../../../../src/web/admin/pipeline/view.tsx';

export { PipelineView as OperationsView } from '../../../../../../web/admin/pipeline/view.tsx';

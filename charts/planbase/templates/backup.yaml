{{- if .Values.backup.enabled }}
{{- $pod := dict "root" . "component" "backup" "resources" .Values.backup.resources "claimName" .Values.backup.claimName }}
{{ include "planbase.cronJob" (merge (dict "args" (list "backup" "/backup/scheduled") "schedule" .Values.backup.schedule) $pod) }}

{{- /* docs/operate/upgrade.md: back up with the old version, into a directory that the scheduled backup leaves alone. */}}
{{- $running := "" }}
{{- with lookup "apps/v1" "Deployment" .Release.Namespace (print (include "planbase.name" .) "-api") }}
  {{- $running = (first .spec.template.spec.containers).image }}
{{- end }}
{{- if and $running (ne $running (include "planbase.image" .)) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "planbase.metadata" (list . "upgrade-backup") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 2
  template:
    {{- $folder := printf "/backup/before-revision-%d" .Release.Revision }}
    {{- include "planbase.podTemplate" (merge (dict "args" (list "backup" $folder) "image" $running) $pod) | nindent 4 }}
{{- end }}
{{- end }}

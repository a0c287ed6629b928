{{/*
The replicas of an autoscaled API, or nothing. If Helm stops setting a number that it still manages, Kubernetes resets
it to 1. So the chart repeats the current number until the autoscaler has changed it and thereby taken the field over.
Without server-side apply, as in Helm 3, that handover never happens.
*/}}
{{- define "planbase.autoscaledReplicas" -}}
{{- with lookup "apps/v1" "Deployment" .Release.Namespace (print (include "planbase.name" .) "-api") }}
  {{- $isHandedOver := false }}
  {{- range .metadata.managedFields }}
    {{- if and (hasPrefix "helm" .manager) (eq .operation "Apply") }}
      {{- $isHandedOver = not (hasKey (dig "fieldsV1" "f:spec" dict .) "f:replicas") }}
    {{- end }}
  {{- end }}
  {{- /* An autoscaler leaves 0 alone. */}}
  {{- if not $isHandedOver }}{{ .spec.replicas | default $.Values.api.autoscaling.minReplicas }}{{ end }}
{{- end }}
{{- end }}

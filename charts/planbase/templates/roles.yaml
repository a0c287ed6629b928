{{- include "planbase.check" . }}
{{- range $role, $own := dict "api" .Values.api "relay" .Values.relay "search-consumer" .Values.searchConsumer "history-consumer" .Values.historyConsumer }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "planbase.metadata" (list $ $role) | nindent 2 }}
spec:
  {{- if not ($own.autoscaling).enabled }}
  replicas: {{ $own.replicas }}
  {{- else }}
  {{- with include "planbase.autoscaledReplicas" $ }}
  replicas: {{ . }}
  {{- end }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "planbase.selector" (list $ $role) | nindent 6 }}
  strategy:
    {{- if eq $role "search-consumer" }}
    # With OUTDATED_INDEX=rebuild, two versions side by side would keep replacing each other's index.
    type: Recreate
    {{- else }}
    type: RollingUpdate
    rollingUpdate: { maxUnavailable: 0, maxSurge: 25% }
    {{- end }}
  template:
    {{- include "planbase.podTemplate" (dict "root" $ "component" $role "args" (list $role) "resources" $own.resources "isRole" true) | nindent 4 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "planbase.metadata" (list $ $role) | nindent 2 }}
spec:
  maxUnavailable: 1
  # Otherwise, pods that wait for an engine would keep a node from draining.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "planbase.selector" (list $ $role) | nindent 6 }}
{{- end }}

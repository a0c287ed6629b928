{{- if .Values.prometheus.enabled }}
{{- $metadata := include "planbase.metadata" (list . "metrics") | fromYaml }}
{{- $_ := merge $metadata.labels .Values.prometheus.labels }}
{{- $installation := printf "%s/%s" .Release.Namespace .Release.Name }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: planbase
      app.kubernetes.io/instance: {{ quote .Release.Name }}
  # The alerts expect a job named planbase.
  jobLabel: app.kubernetes.io/name
  podMetricsEndpoints:
    # Only the roles have this port.
    - port: http
      path: /metrics
      relabelings:
        - { action: replace, targetLabel: installation, replacement: {{ quote $installation }} }
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  {{- /* A link to compose/observability/alerts.yml, which `helm package` replaces by the file. */}}
  {{- $alerts := .Files.Get "files/alerts.yml" | fromYaml }}
  {{- /* Each rule reads only this installation's metrics, so that a healthy one cannot hide another's outage. */}}
  {{- $metric := `\b(planbase_\w+|up)\b(?:\{([^}]*)\})?` }}
  {{- $selected := printf "${1}{installation=%q,${2}}" $installation }}
  {{- range $alerts.groups }}
  {{- range .rules }}
  {{- $_ := set . "expr" (regexReplaceAll $metric .expr $selected | replace ",}" "}") }}
  {{- /* Sums drop the label, and Alertmanager would take two installations' alerts for one. */}}
  {{- $_ := set .labels "installation" $installation }}
  {{- end }}
  {{- end }}
  {{- toYaml $alerts | nindent 2 }}
{{- end }}

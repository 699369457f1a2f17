{{- $name := include "actormesh.fullname" . }}
{{- if .Values.prometheusRule.enabled }}
# Makes the Prometheus Operator load the alerting rules.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ merge (include "actormesh.selector" . | fromYaml) (.Values.prometheusRule.labels | default dict) (include "actormesh.labels" . | fromYaml) | toJson }}
spec:
  {{- .Files.Get "monitoring/alerts.yaml" | nindent 2 }}
{{- end }}
{{- if .Values.grafanaDashboard.enabled }}
---
# Makes Grafana's sidecar load the dashboard.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard
  labels: {{ merge (include "actormesh.selector" . | fromYaml) (.Values.grafanaDashboard.labels | default dict) (include "actormesh.labels" . | fromYaml) | toJson }}
data:
  actormesh.json: {{ .Files.Get "monitoring/dashboard.json" | toJson }}
{{- end }}

{{- if .Values.prometheusRule.enabled }}
# Makes the Prometheus Operator load the alerting rules.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ merge (include "labels" . | fromYaml) .Values.prometheusRule.labels | toJson }}
spec:
  {{- .Files.Get "monitoring/alerts.yaml" | nindent 2 }}
{{- end }}
{{- if .Values.grafanaDashboard.enabled }}
---
# Makes Grafana's sidecar load the dashboard.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-dashboard
  labels: {{ merge (include "labels" . | fromYaml) .Values.grafanaDashboard.labels | toJson }}
data:
  actormesh.json: {{ .Files.Get "monitoring/dashboard.json" | toJson }}
{{- end }}

{{- $name := include "actormesh.fullname" . }}
{{- if .Values.serviceMonitor.enabled }}
{{- $tls := .Values.serviceMonitor.tlsConfig | default dict }}
{{- if and $tls.insecureSkipVerify (or $tls.ca $tls.caFile) }}
{{- fail "serviceMonitor.tlsConfig: a CA has no effect while insecureSkipVerify is true. Set insecureSkipVerify to false" }}
{{- end }}
# Makes the Prometheus Operator scrape every node.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels: {{ merge (include "actormesh.selector" . | fromYaml) (.Values.serviceMonitor.labels | default dict) (include "actormesh.labels" . | fromYaml) | toJson }}
spec:
  selector:
    matchLabels: {{ include "actormesh.selector" . }}
  endpoints:
    - port: admin
      scheme: https
      # Otherwise, Prometheus renames the mesh's labels "service" and "endpoint", and sets its own.
      honorLabels: true
      tlsConfig: {{ toJson .Values.serviceMonitor.tlsConfig }}
{{- end }}

{{- if .Values.serviceMonitor.enabled }}
{{- $tls := .Values.serviceMonitor.tlsConfig | default dict }}
{{- if and $tls.insecureSkipVerify (or $tls.ca $tls.caFile) }}
{{- fail "serviceMonitor.tlsConfig: a CA has no effect while insecureSkipVerify is true. Set insecureSkipVerify to false" }}
{{- end }}
# Makes the Prometheus Operator scrape every node.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ merge (include "labels" . | fromYaml) .Values.serviceMonitor.labels | toJson }}
spec:
  selector:
    matchLabels: {{ include "labels" . }}
  endpoints:
    - port: admin
      scheme: https
      # Otherwise, Prometheus renames the mesh's labels "service" and "endpoint", and sets its own.
      honorLabels: true
      tlsConfig: {{ toJson .Values.serviceMonitor.tlsConfig }}
{{- end }}

{{- $name := include "actormesh.fullname" . }}
{{- $service := .Values.service | default dict }}
# Exposes the HTTP ingress of the ready pods.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ include "actormesh.labels" . }}
  {{- with $service.annotations }}
  annotations:
    {{- include "actormesh.strings" . | trim | nindent 4 }}
  {{- end }}
spec:
  {{- range $field := list "type" "externalTrafficPolicy" "loadBalancerClass" "loadBalancerSourceRanges" }}
  {{- with get $service $field }}
  {{ $field }}: {{ toJson . }}
  {{- end }}
  {{- end }}
  selector: {{ include "actormesh.selector" . }}
  ports:
    - name: http
      port: {{ $service.port | default 80 }}
      targetPort: http
      {{- with $service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
      {{- with dig "appProtocol" "http" $service }}
      appProtocol: {{ quote . }}
      {{- end }}
---
# A headless Service that lists all pods, including unready pods, for scraping /metrics.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {{ include "actormesh.labels" . }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ include "actormesh.selector" . }}
  ports:
    - { name: admin, port: 7626, targetPort: admin, appProtocol: https }

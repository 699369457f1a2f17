{{- $arbiter := .Values.arbiter | default "none" }}
{{- $discovery := .Values.discovery | default "kubernetes" }}
{{- if not (has (print $arbiter " " $discovery) (list "none kubernetes" "postgresql kubernetes" "postgresql arbiter")) }}
{{- fail "arbiter and discovery: set arbiter to none or postgresql, and discovery to kubernetes or, with an arbiter, to arbiter" }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "labels" . }}
data:
  application.conf: |
    include classpath("application.conf")

    actormesh {
      node.labels-file = /etc/podinfo/labels
      cluster { name = {{ .Release.Name }}, bind-host = 0.0.0.0 }
      {{- if ne $arbiter "none" }}
      cluster.arbiter = {{ $arbiter }}
      {{- end }}
      link.port = 7356
      admin {
        certificate-file = /etc/mesh-admin/tls.crt
        key-file = /etc/mesh-admin/tls.key
        token-file = /etc/mesh-admin/tokens
      }
      discovery {
        {{- if eq $discovery "kubernetes" }}
        method = kubernetes
        name = {{ .Release.Name }}
        port-name = contact
        contact-port = 7627
        required-nodes = {{ .Values.replicas }}
        {{- end }}
        join-timeout = 10 m
      }
      drain {
        quiet-period = {{ .Values.quietPeriodSeconds }} s
        grace-period = {{ .Values.terminationGracePeriodSeconds }} s
      }
    }
    {{- with .Values.configuration }}

    {{- . | nindent 4 }}
    {{- end }}

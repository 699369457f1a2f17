{{- /* Renders the application.conf of the nodes. It must not depend on replicas, or scaling would replace the pods. */}}
{{- define "actormesh.configuration" }}
{{- $arbiter := .Values.arbiter | default "none" }}
{{- $discovery := .Values.discovery | default "kubernetes" }}
{{- if not (has (print $arbiter " " $discovery) (list "none kubernetes" "postgresql kubernetes" "postgresql arbiter")) }}
{{- fail "arbiter and discovery: set arbiter to none or postgresql, and discovery to kubernetes or, with an arbiter, to arbiter" }}
{{- end -}}
include classpath("application.conf")

actormesh {
  node.labels-file = /etc/podinfo/labels
  cluster { name = {{ include "actormesh.mesh" . | quote }}, bind-host = 0.0.0.0 }
  {{- if ne $arbiter "none" }}
  cluster.arbiter = {{ $arbiter }}
  {{- end }}
  {{- $protection := .Values.protection | default "secret" }}
  {{- if eq $protection "secret" }}
  cluster.secret-file = /etc/mesh-admin/secret
  {{- else if eq $protection "network" }}
  cluster.encrypted-network = on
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
    name = {{ include "actormesh.fullname" . | quote }}
    port-name = contact
    contact-port = 7627
    required-nodes = 1
    {{- end }}
    join-timeout = 10 m
  }
  drain {
    quiet-period = {{ required "quietPeriodSeconds is empty: set it to a number of seconds, such as 15" .Values.quietPeriodSeconds }} s
    grace-period = {{ required "terminationGracePeriodSeconds is empty: set it to a number of seconds, such as 60" .Values.terminationGracePeriodSeconds }} s
  }
}
{{- with .Values.configuration }}

{{ . }}
{{- end }}
{{- end }}

{{- $name := include "actormesh.fullname" . }}
{{- if include "actormesh.unlessDisabled" (list .Values.networkPolicy "enabled") }}
# Only mesh nodes may connect to the cluster, link and contact ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{ include "actormesh.labels" . }}
spec:
  podSelector:
    matchLabels: {{ include "actormesh.selector" . }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{ include "actormesh.selector" . }}
        - podSelector:
            matchLabels: { actormesh.io/mesh: {{ include "actormesh.mesh" . | quote }} }
      ports:
        - { port: cluster }
        - { port: link }
        - { port: contact }
    - ports:
        - { port: http }
        - { port: admin }
{{- end }}

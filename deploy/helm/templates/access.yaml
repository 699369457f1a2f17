# Allows nodes to discover the pods of their mesh and the endpoints of external services. They need no other
# Kubernetes API access.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "labels" . }}
  {{- with (.Values.serviceAccount | default dict).annotations }}
  annotations:
    {{- include "actormesh.strings" . | trim | nindent 4 }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ .Release.Name }}-finds-nodes
  labels: {{ include "labels" . }}
rules:
  - apiGroups: [""]
    resources: ["pods"]
    verbs: ["get", "watch", "list"]
  # This rule is needed only for external services with discovery = kubernetes.
  - apiGroups: ["discovery.k8s.io"]
    resources: ["endpointslices"]
    verbs: ["list", "watch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ .Release.Name }}-finds-nodes
  labels: {{ include "labels" . }}
subjects:
  - kind: ServiceAccount
    name: {{ .Release.Name }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ .Release.Name }}-finds-nodes

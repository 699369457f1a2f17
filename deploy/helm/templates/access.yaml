{{- $name := include "actormesh.fullname" . }}
{{- if include "actormesh.unlessDisabled" (list .Values.serviceAccount "create") }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "actormesh.serviceAccount" . }}
  labels: {{ include "actormesh.labels" . }}
  {{- with (.Values.serviceAccount | default dict).annotations }}
  annotations:
    {{- include "actormesh.strings" . | trim | nindent 4 }}
  {{- end }}
{{- end }}
{{- if include "actormesh.unlessDisabled" (list .Values.rbac "create") }}
---
# Allows nodes to discover the pods of their mesh and the endpoints of external services, and to use the Lease of their
# mesh. They need no other Kubernetes API access.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-finds-nodes
  labels: {{ include "actormesh.labels" . }}
rules:
  - apiGroups: [""]
    resources: ["pods"]
    verbs: ["get", "watch", "list"]
  # This rule is needed only for external services with discovery = kubernetes.
  - apiGroups: ["discovery.k8s.io"]
    resources: ["endpointslices"]
    verbs: ["list", "watch"]
  # The pods create one Lease per mesh, which decides who forms the mesh. RBAC cannot restrict "create" to a name.
  - apiGroups: ["coordination.k8s.io"]
    resources: ["leases"]
    verbs: ["create"]
  - apiGroups: ["coordination.k8s.io"]
    resources: ["leases"]
    resourceNames: ["actormesh-{{ include "actormesh.mesh" . }}"]
    verbs: ["get", "update"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-finds-nodes
  labels: {{ include "actormesh.labels" . }}
subjects:
  - kind: ServiceAccount
    name: {{ include "actormesh.serviceAccount" . }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-finds-nodes
{{- end }}

# Allows nodes to discover the pods of their mesh and the endpoints of external services, and to use the Lease of their
# mesh. They need no other Kubernetes API access.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: greeter
  labels: { app: greeter }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: greeter-finds-nodes
  labels: { app: greeter }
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
    resourceNames: ["actormesh-greeter"]
    verbs: ["get", "update"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: greeter-finds-nodes
  labels: { app: greeter }
subjects:
  - kind: ServiceAccount
    name: greeter
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: greeter-finds-nodes

# Restricts access to the nodes' ports. Takes effect only if the network plugin enforces NetworkPolicies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: greeter
  labels: { app: greeter }
spec:
  podSelector:
    matchLabels: { app: greeter }
  policyTypes: [Ingress]
  ingress:
    # Only mesh nodes may connect to these ports, which also require the mesh's secret.
    - from:
        - podSelector:
            matchLabels: { app: greeter }
        - podSelector:
            matchLabels: { actormesh.io/mesh: greeter }
      ports:
        - { port: cluster }
        - { port: link }
        - { port: contact }
    # The HTTP and admin ports accept connections from any source. Add "from" to restrict them to specific namespaces.
    - ports:
        - { port: http }
        - { port: admin }

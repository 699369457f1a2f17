# Usage: deploy/kubernetes/make-secrets && kubectl apply -k deploy/kubernetes
# For your own application, change the image, the name "greeter" and the number of replicas.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - access.yaml
  - services.yaml
  - deployment.yaml
  - disruption-budget.yaml
  - network-policy.yaml
# Uncomment the next line to enable autoscaling. See autoscaling/kustomization.yaml for the prerequisites.
# components: [autoscaling]
generatorOptions:
  labels: { app: greeter }
# The ConfigMap's name ends with the hash of its content. A change therefore replaces the pods, the former pods keep
# their file, and kubectl rollout undo restores it.
configMapGenerator:
  - name: greeter
    files: [application.conf]
# Generates the Secrets of the mesh and of the admin port. Nodes reload changed Secrets, so the names need no hash suffix.
secretGenerator:
  - name: greeter-mesh-secret
    files: [secrets/secret]
    options: { disableNameSuffixHash: true }
  - name: greeter-admin-tls
    type: kubernetes.io/tls
    files: [secrets/tls.crt, secrets/tls.key]
    options: { disableNameSuffixHash: true }
  - name: greeter-admin-tokens
    files: [secrets/tokens]
    options: { disableNameSuffixHash: true }
# Copies the pod label actormesh.io/mesh to the permission for the Lease and to the NetworkPolicy.
replacements:
  - source:
      kind: Deployment
      name: greeter
      fieldPath: spec.template.metadata.labels.[actormesh.io/mesh]
    targets:
      - select: { kind: Role, name: greeter-finds-nodes }
        fieldPaths: [rules.3.resourceNames.0]
        options: { delimiter: actormesh-, index: 1 }
      - select: { kind: NetworkPolicy, name: greeter }
        fieldPaths: ["spec.ingress.0.from.1.podSelector.matchLabels.[actormesh.io/mesh]"]

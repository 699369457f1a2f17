# helm install greeter deploy/helm --set image=greeter:1.0.0 --set version=1.0.0
# The release's name is the name of the application, of its pods' label app, and of the mesh.

# The image, as deploy/image/Dockerfile makes it.
image: ""

# Secrets for a private registry, such as [{ name: registry }].
imagePullSecrets: []

# The version of the application: a label of the pods, and what the nodes say.
version: ""

# Nodes, and how many a new mesh is started with.
replicas: 3

# More of the node's settings, in HOCON. They win over those of the chart.
configuration: ""

# More variables of the container, as Kubernetes writes them.
env: []

# Additional volumes of the pod and their mounts, for example for certificates or a database password.
volumes: []
volumeMounts: []

# JVM options beside those of the image. Buffers of the network, heap (half of the memory) and some 200 MiB for
# classes and code have to fit the memory.
javaOptions: -XX:MaxDirectMemorySize=128m
resources:
  requests: { cpu: 500m, memory: 768Mi }
  limits: { memory: 768Mi }

# For how long load balancers may go on sending connections after SIGTERM, in seconds.
quietPeriodSeconds: 15
terminationGracePeriodSeconds: 60

# Existing Secrets for the admin port: one of the type kubernetes.io/tls, one with the key tokens
# (deploy/kubernetes/make-secrets makes the files). Empty = <name>-admin-tls and <name>-admin-tokens.
admin:
  tlsSecret: ""
  tokensSecret: ""

# A number of nodes that follows the load, from replicas on; see deploy/kubernetes/autoscaling for what it needs.
autoscaling:
  enabled: false
  maxReplicas: 9
  callsInWork: "2"

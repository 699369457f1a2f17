# helm install greeter deploy/helm --set image=greeter:1.0.0 --set version=1.0.0
# The release name is used as the application name, the "app" label of the pods and the cluster name.

# The container image, built with deploy/image/Dockerfile.
image: ""
imagePullPolicy: ""

# Secrets for a private registry, such as [{ name: registry }].
imagePullSecrets: []

# The application version. It is set as a pod label and reported by each node.
# Quote a version such as "1.10" or "007", because YAML drops these zeros from a number.
version: ""

# The number of nodes. With discovery: kubernetes, it is also the number required to form a new cluster.
replicas: 3

# none, or postgresql to let any node continue alone while it reaches the database. Two replicas then suffice. Set
# MESH_STATE_URL and the credentials in env.
arbiter: none

# How the nodes find each other: kubernetes, or arbiter. In a running mesh, change this value and arbiter in separate
# upgrades.
discovery: kubernetes

# Additional node settings in HOCON. They override the chart's settings.
configuration: ""

# Additional environment variables of the container, in Kubernetes EnvVar and EnvFromSource format.
env: []
envFrom: []

# Additional volumes of the pod and their mounts, for example for certificates or a database password.
volumes: []
volumeMounts: []

# Additional labels and annotations. They cannot override the chart's own. Pod labels also become node labels.
podLabels: {}
podAnnotations: {}
serviceAccount:
  annotations: {}

# The fields of the pod with the same names.
nodeSelector: {}
affinity: {}
priorityClassName: ""
runtimeClassName: ""
hostAliases: []
dnsConfig: {}
initContainers: []

# Containers that run beside the node.
extraContainers: []

# Additional tolerations. One for an unreachable or not-ready worker node replaces the chart's toleration of 60 s.
tolerations: []

# Replaces the chart's constraints, which spread the pods across zones and hosts.
topologySpreadConstraints: []

# Each field replaces that of the chart's security context for the pod or for the node's container.
podSecurityContext: {}
securityContext: {}

# JVM options in addition to those of the image. The memory limit must cover the direct buffers, the heap (half of the
# limit) and about 200 MiB for classes and compiled code.
javaOptions: -XX:MaxDirectMemorySize=128m
resources:
  requests: { cpu: 500m, memory: 768Mi }
  limits: { memory: 768Mi }

# How long load balancers may keep sending new connections after SIGTERM, in seconds.
quietPeriodSeconds: 15
terminationGracePeriodSeconds: 60

# The names of existing Secrets for the admin port: a kubernetes.io/tls Secret, and a Secret with the key "tokens".
# deploy/kubernetes/make-secrets generates the files. The defaults are <name>-admin-tls and <name>-admin-tokens.
admin:
  tlsSecret: ""
  tokensSecret: ""

# Scales the number of nodes between replicas and maxReplicas. See deploy/kubernetes/autoscaling for the
# prerequisites.
autoscaling:
  enabled: false
  maxReplicas: 9
  callsInWork: "2"

# A ServiceMonitor for the Prometheus Operator. The labels must match the serviceMonitorSelector of your Prometheus.
# A scrape sends no credentials. To verify the nodes, set ca and serverName, and set insecureSkipVerify to false.
serviceMonitor:
  enabled: false
  labels: {}
  tlsConfig: { insecureSkipVerify: true }

# The alerting rules and the dashboard. They cover every Actormesh job of a Prometheus, so enable them in one release only.
# The labels must match the ruleSelector of your Prometheus, and the label that Grafana's sidecar looks for.
prometheusRule:
  enabled: false
  labels: {}
grafanaDashboard:
  enabled: false
  labels: { grafana_dashboard: "1" }

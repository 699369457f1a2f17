# helm install greeter deploy/helm --set image=greeter:1.0.0 --set version=1.0.0

# The name of the objects and their "app" label is the release name, <release>-<nameOverride>, or fullnameOverride.
# Set one of them for each alias if a parent chart uses this chart more than once.
nameOverride: ""
fullnameOverride: ""

# The name of the mesh. The default is the release name. Releases in one namespace with the same value share a mesh.
mesh: ""

# The authentication and encryption of the traffic between nodes: secret, certificates (set actormesh.cluster.tls in
# configuration), or network if the pod network provides both. To change it, stop all pods.
protection: secret

# The name of an existing Secret with the key "secret", which all releases of a mesh share.
# deploy/kubernetes/make-secrets generates the file. The default is <mesh>-mesh-secret.
meshSecret: ""

# The container image, built with deploy/image/Dockerfile.
image: ""
imagePullPolicy: ""

# Secrets for a private registry, such as [{ name: registry }].
imagePullSecrets: []

# The application version. It is set as a pod label and reported by each node.
# Quote a version such as "1.10" or "007", because YAML drops these zeros from a number.
version: ""

# The number of nodes. A change only adds or removes pods.
replicas: 3

# none, or postgresql to let any node continue alone while it reaches the database. Two replicas then suffice. Set
# MESH_STATE_URL and the credentials in env.
arbiter: none

# How the nodes find each other: kubernetes, or arbiter. In a running mesh, change this value and arbiter in separate
# upgrades.
discovery: kubernetes

# Additional node settings in HOCON. They override the chart's settings. They are stored in an annotation of the pods,
# so pass secrets in env or in files.
configuration: ""

# The arguments of the application's main method.
args: []

# Additional environment variables of the container, in Kubernetes EnvVar and EnvFromSource format.
env: []
envFrom: []

# Additional volumes of the pod and their mounts, for example for certificates or a database password.
volumes: []
volumeMounts: []

# Additional labels and annotations. They cannot override the chart's own. Pod labels also become node labels.
# commonLabels apply to all objects and to the pods, and are not part of any selector.
commonLabels: {}
podLabels: {}
podAnnotations: {}

# To use an existing service account, set create to false and set its name.
serviceAccount:
  create: true
  name: ""
  annotations: {}

# The Role and the RoleBinding of the service account. Without them, grant the rules in templates/access.yaml yourself.
rbac:
  create: true

# Opens the cluster, link and contact ports only to the pods of this release and of its mesh.
networkPolicy:
  enabled: true

# The Service of the HTTP ingress. It also accepts nodePort, externalTrafficPolicy, loadBalancerClass and
# loadBalancerSourceRanges. An empty type means ClusterIP.
service:
  type: ""
  port: 80
  annotations: {}
  # The protocol that proxies use for this port. For gRPC, set kubernetes.io/h2c, or http2 for Istio. "" omits the field.
  appProtocol: http

# An Ingress for that Service. A host is { host: shop.example.com, paths: [{ path: /, pathType: Prefix }] }, in which
# paths is optional. tls has the format of the Ingress's field.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts: []
  tls: []

# The Deployment's strategy. The default is a RollingUpdate with maxSurge: 1 and maxUnavailable: 0.
strategy: {}

# Each field replaces that of the chart's probe, as in { periodSeconds: 5 }.
startupProbe: {}
readinessProbe: {}
livenessProbe: {}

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

# JVM options. Each overrides the same option of the image. The memory limit must cover the heap
# (-XX:MaxRAMPercentage=50), the direct buffers and about 200 MiB for classes and compiled code. Your value replaces this
# limit on direct memory, unless it sets MaxRAMPercentage and no other limit.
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

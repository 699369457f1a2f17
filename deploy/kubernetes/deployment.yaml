apiVersion: apps/v1
kind: Deployment
metadata:
  name: greeter
  labels: { app: greeter }
spec:
  replicas: 3
  selector:
    matchLabels: { app: greeter }
  # Start each new pod before stopping an old pod, so that capacity never drops during an update.
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels:
        app: greeter
        # The name of the mesh. Deployments with the same value share a mesh. kustomization.yaml copies it.
        actormesh.io/mesh: greeter
        app.kubernetes.io/name: greeter
        app.kubernetes.io/version: 1.0.0
    spec:
      serviceAccountName: greeter
      # A Service named mesh-* would inject MESH_* environment variables that conflict with the node's settings.
      enableServiceLinks: false
      # The grace period must exceed the longest possible drain, which is 42 s with this configuration. During a drain,
      # the node waits for its peers to confirm the drain, waits for the quiet period, lets in-flight calls complete and
      # leaves the cluster. Keep drain.grace-period in application.conf equal to this value. No preStop sleep is needed,
      # because after SIGTERM the node fails its readiness probe and keeps serving while it drains.
      terminationGracePeriodSeconds: 60
      # Evict pods from a failed worker node after one minute instead of the default five minutes. Until they are
      # evicted, the Kubernetes API still lists them as running, which prevents a new cluster from forming because
      # formation waits for every running pod. A running mesh removes such pods in less than a minute.
      tolerations:
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      # Spread the pods across zones and hosts where possible.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: greeter } }
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: greeter } }
      containers:
        - name: greeter
          image: greeter:1.0.0
          # After a failed start, kubectl describe shows the last lines of the log.
          terminationMessagePolicy: FallbackToLogsOnError
          ports:
            - { name: cluster, containerPort: 7355 }
            - { name: link, containerPort: 7356 }
            - { name: http, containerPort: 8080 }
            - { name: admin, containerPort: 7626 }
            - { name: contact, containerPort: 7627 }
          env:
            - { name: MESH_PROFILE, value: prod }
            - { name: MESH_PORT, value: "7355" }
            - { name: MESH_HTTP_PORT, value: "8080" }
            - { name: MESH_ADMIN_PORT, value: "7626" }
            - name: MESH_NODE
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: MESH_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: POD_MESH_LABEL
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['actormesh.io/mesh']" } }
            - { name: MESH_POLICIES_DIR, value: /var/lib/mesh/policies }
            # Without the thread counts, the JVM would size its own threads for all cores of the host.
            - name: JAVA_TOOL_OPTIONS
              value: -Dconfig.file=/etc/mesh/application.conf -XX:ParallelGCThreads=4 -XX:CICompilerCount=3 -XX:MaxDirectMemorySize=128m
          # The startup probe must allow more time than discovery.join-timeout (10 minutes).
          startupProbe:
            httpGet: { path: /health/startup, port: admin, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 330
          readinessProbe:
            httpGet: { path: /health/ready, port: admin, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet: { path: /health/live, port: admin, scheme: HTTPS }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            requests: { cpu: 500m, memory: 768Mi }
            # Half of the memory is heap (see the Dockerfile), 128 MiB is for direct buffers (see JAVA_TOOL_OPTIONS),
            # and the rest is for classes and compiled code. There is no CPU limit, because a throttled node appears
            # unhealthy to its peers.
            limits: { memory: 768Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: configuration, mountPath: /etc/mesh, readOnly: true }
            - { name: admin, mountPath: /etc/mesh-admin, readOnly: true }
            - { name: podinfo, mountPath: /etc/podinfo, readOnly: true }
            - { name: policies, mountPath: /var/lib/mesh }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: configuration
          configMap: { name: greeter }
        - name: admin
          projected:
            sources:
              - secret: { name: greeter-mesh-secret }
              - secret: { name: greeter-admin-tls }
              - secret: { name: greeter-admin-tokens }
        - name: podinfo
          downwardAPI:
            items:
              - path: labels
                fieldRef: { fieldPath: metadata.labels }
        # Stores policies that were changed at runtime. The volume survives container restarts, but not pod deletion.
        - name: policies
          emptyDir: { sizeLimit: 64Mi }
        # Netty extracts its native transport library to /tmp, and the ingress spools uploads there.
        - name: tmp
          emptyDir: {}

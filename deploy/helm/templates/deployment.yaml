# See deploy/kubernetes/deployment.yaml for the rationale behind these values. A test keeps the two files in sync.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "labels" . }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicas }}
  {{- else }}
  {{- /* Removing replicas from a running Deployment would scale it down to 1 pod until the autoscaler reacts. */}}
  {{- with lookup "apps/v1" "Deployment" .Release.Namespace .Release.Name }}
  replicas: {{ max .spec.replicas $.Values.replicas }}
  {{- end }}
  {{- end }}
  selector:
    matchLabels: {{ include "labels" . }}
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
        app.kubernetes.io/name: {{ .Release.Name }}
        app.kubernetes.io/version: {{ required "version: set the application version, such as 1.0.0" .Values.version | quote }}
      annotations:
        # Nodes read their configuration only at startup, so this checksum restarts the pods when it changes.
        checksum/configuration: {{ include (print .Template.BasePath "/configuration.yaml") . | sha256sum }}
    spec:
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      serviceAccountName: {{ .Release.Name }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      tolerations:
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: {{ include "labels" . }} }
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: {{ include "labels" . }} }
      containers:
        - name: {{ .Release.Name }}
          image: {{ required "image: set the container image, such as greeter:1.0.0" .Values.image | quote }}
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
            - { name: MESH_POLICIES_DIR, value: /var/lib/mesh/policies }
            {{- /* Without a CPU limit, the JVM sizes its own threads for the host, which a small pod cannot afford. */}}
            {{- $limits := (.Values.resources | default dict).limits | default dict }}
            {{- $small := and (not $limits.cpu) (regexMatch "^([0-9]{3}Mi?|1024Mi?|1Gi?)$" (toString $limits.memory)) }}
            - name: JAVA_TOOL_OPTIONS
              value: -Dconfig.file=/etc/mesh/application.conf{{ if $small }} -XX:ParallelGCThreads=4 -XX:CICompilerCount=3{{ end }} {{ .Values.javaOptions }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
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
            {{- toYaml .Values.resources | nindent 12 }}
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
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: configuration
          configMap: { name: {{ .Release.Name }} }
        - name: admin
          projected:
            sources:
              - secret: { name: {{ .Values.admin.tlsSecret | default (print .Release.Name "-admin-tls") }} }
              - secret: { name: {{ .Values.admin.tokensSecret | default (print .Release.Name "-admin-tokens") }} }
        - name: podinfo
          downwardAPI:
            items:
              - path: labels
                fieldRef: { fieldPath: metadata.labels }
        - name: policies
          emptyDir: { sizeLimit: 64Mi }
        - name: tmp
          emptyDir: {}
        {{- with .Values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}

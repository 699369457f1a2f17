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
        {{- $version := required "version: set the application version, such as 1.0.0" .Values.version }}
        app.kubernetes.io/version: {{ include "actormesh.string" (list "version" $version) }}
        {{- with omit (.Values.podLabels | default dict) "app" "app.kubernetes.io/name" "app.kubernetes.io/version" }}
        {{- include "actormesh.strings" . | trim | nindent 8 }}
        {{- end }}
      annotations:
        # Nodes read their configuration only at startup, so this checksum restarts the pods when it changes.
        checksum/configuration: {{ include (print .Template.BasePath "/configuration.yaml") . | sha256sum }}
        {{- with omit (.Values.podAnnotations | default dict) "checksum/configuration" }}
        {{- include "actormesh.strings" . | trim | nindent 8 }}
        {{- end }}
    spec:
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- include "actormesh.strings" . | trim | nindent 8 }}
      {{- end }}
      {{- range $field := list "affinity" "priorityClassName" "runtimeClassName" "hostAliases" "dnsConfig" "initContainers" }}
      {{- with index $.Values $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      serviceAccountName: {{ .Release.Name }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      tolerations:
        {{- $taints := list "node.kubernetes.io/unreachable" "node.kubernetes.io/not-ready" }}
        {{- range .Values.tolerations }}
        {{- if eq (.effect | default "NoExecute") "NoExecute" }}{{ $taints = without $taints .key }}{{ end }}
        - {{ toJson . }}
        {{- end }}
        {{- range $taints }}
        - { key: {{ . }}, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }
        {{- end }}
      {{- $pod := dict "runAsNonRoot" true "runAsUser" 10001 "runAsGroup" 10001 "seccompProfile" (dict "type" "RuntimeDefault") }}
      securityContext: {{ include "actormesh.override" (list $pod .Values.podSecurityContext) }}
      topologySpreadConstraints:
        {{- with .Values.topologySpreadConstraints }}
        {{- toYaml . | nindent 8 }}
        {{- else }}
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: {{ include "labels" . }} }
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: {{ include "labels" . }} }
        {{- end }}
      containers:
        - name: {{ .Release.Name }}
          image: {{ required "image: set the container image, such as greeter:1.0.0" .Values.image | quote }}
          {{- range $field := list "imagePullPolicy" "envFrom" }}
          {{- with index $.Values $field }}
          {{ $field }}: {{ toJson . }}
          {{- end }}
          {{- end }}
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
          {{- $container := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
          securityContext: {{ include "actormesh.override" (list $container .Values.securityContext) }}
          volumeMounts:
            - { name: configuration, mountPath: /etc/mesh, readOnly: true }
            - { name: admin, mountPath: /etc/mesh-admin, readOnly: true }
            - { name: podinfo, mountPath: /etc/podinfo, readOnly: true }
            - { name: policies, mountPath: /var/lib/mesh }
            - { name: tmp, mountPath: /tmp }
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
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

{{- $name := include "actormesh.fullname" . }}
# See deploy/kubernetes/deployment.yaml for the rationale behind these values. A test keeps the two files in sync.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{ include "actormesh.labels" . }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ required "replicas is empty: set it to a number of pods, such as 3" .Values.replicas }}
  {{- else }}
  {{- /* Removing replicas from a running Deployment would scale it down to 1 pod until the autoscaler reacts. */}}
  {{- with lookup "apps/v1" "Deployment" .Release.Namespace $name }}
  replicas: {{ max .spec.replicas $.Values.replicas }}
  {{- end }}
  {{- end }}
  selector:
    matchLabels: {{ include "actormesh.selector" . }}
  {{- $strategy := .Values.strategy | default dict }}
  strategy:
    {{- if eq ($strategy.type | default "RollingUpdate") "RollingUpdate" }}
    type: RollingUpdate
    rollingUpdate: {{ include "actormesh.override" (list (dict "maxSurge" 1 "maxUnavailable" 0) $strategy.rollingUpdate) }}
    {{- else }}
    type: {{ $strategy.type }}
    {{- end }}
  template:
    metadata:
      labels:
        app: {{ quote $name }}
        actormesh.io/mesh: {{ include "actormesh.mesh" . | quote }}
        app.kubernetes.io/name: {{ .Values.nameOverride | default $name | quote }}
        {{- $version := required "version: set the application version, such as 1.0.0" .Values.version }}
        app.kubernetes.io/version: {{ include "actormesh.string" (list "version" $version) }}
        {{- $labels := include "actormesh.strings" .Values.commonLabels | fromYaml }}
        {{- $labels = mergeOverwrite $labels (include "actormesh.strings" .Values.podLabels | fromYaml) }}
        {{- with omit $labels "app" "actormesh.io/mesh" "app.kubernetes.io/name" "app.kubernetes.io/version" }}
        {{- include "actormesh.strings" . | trim | nindent 8 }}
        {{- end }}
      annotations:
        # The pod mounts this annotation as a file. Unlike a ConfigMap, which Helm changes or deletes while the former
        # pods still run, it belongs to one revision of the Deployment, so every rollback restores it.
        actormesh.io/configuration: |
          {{- include "actormesh.configuration" . | nindent 10 }}
        {{- with omit (.Values.podAnnotations | default dict) "actormesh.io/configuration" }}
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
      serviceAccountName: {{ include "actormesh.serviceAccount" . }}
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
          labelSelector: { matchLabels: {{ include "actormesh.selector" . }} }
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: {{ include "actormesh.selector" . }} }
        {{- end }}
      containers:
        - name: {{ $name }}
          image: {{ required "image: set the container image, such as greeter:1.0.0" .Values.image | quote }}
          terminationMessagePolicy: FallbackToLogsOnError
          {{- range $field := list "imagePullPolicy" "args" "envFrom" }}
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
            {{- $threads := ternary "-XX:ParallelGCThreads=4 -XX:CICompilerCount=3" "" $small }}
            {{- /* Direct memory defaults to the heap's size, so a larger share for the heap would count twice. */}}
            {{- $direct := ternary "-XX:MaxDirectMemorySize=128m" "" (contains "MaxRAMPercentage" (toString .Values.javaOptions)) }}
            {{- /* The JVM uses the last occurrence of an option, so javaOptions overrides the defaults. */}}
            {{- $options := list "-Dconfig.file=/etc/mesh/application.conf" $threads $direct .Values.javaOptions }}
            - name: JAVA_TOOL_OPTIONS
              value: {{ compact $options | join " " | trim | quote }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- $startup := dict "periodSeconds" 2 "timeoutSeconds" 5 "failureThreshold" 330 }}
          startupProbe: {{ include "actormesh.probe" (list "/health/startup" $startup .Values.startupProbe) }}
          {{- $readiness := dict "periodSeconds" 2 "timeoutSeconds" 5 }}
          readinessProbe: {{ include "actormesh.probe" (list "/health/ready" $readiness .Values.readinessProbe) }}
          {{- $liveness := dict "periodSeconds" 10 "timeoutSeconds" 10 "failureThreshold" 6 }}
          livenessProbe: {{ include "actormesh.probe" (list "/health/live" $liveness .Values.livenessProbe) }}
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
          downwardAPI:
            items:
              - path: application.conf
                fieldRef: { fieldPath: "metadata.annotations['actormesh.io/configuration']" }
        - name: admin
          projected:
            sources:
              {{- if eq (.Values.protection | default "secret") "secret" }}
              - secret: { name: {{ .Values.meshSecret | default (print (include "actormesh.mesh" . | lower) "-mesh-secret") }} }
              {{- end }}
              - secret: { name: {{ .Values.admin.tlsSecret | default (print $name "-admin-tls") }} }
              - secret: { name: {{ .Values.admin.tokensSecret | default (print $name "-admin-tokens") }} }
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

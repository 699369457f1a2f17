{{- $name := include "actormesh.fullname" . }}
# Allows only one pod at a time to be evicted, for example in a Kubernetes upgrade, so that the mesh keeps its majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{ include "actormesh.labels" . }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{ include "actormesh.selector" . }}

{{- /*
The pods of Preview 7's chart mount a ConfigMap with the release's name. Helm would delete it at the start of an upgrade,
while these pods may still have to restart. It is therefore rendered unchanged for as long as it exists.
*/}}
{{- $name := include "actormesh.fullname" . }}
{{- if and .Release.IsUpgrade (eq $name .Release.Name) }}
{{- $former := lookup "v1" "ConfigMap" .Release.Namespace $name | default dict }}
{{- $owner := dig "metadata" "annotations" "meta.helm.sh/release-name" "" $former }}
{{- if and (eq $owner .Release.Name) (contains "/etc/mesh-admin/tokens" (dig "data" "application.conf" "" $former)) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{ include "actormesh.labels" . }}
data: {{ toJson $former.data }}
{{- end }}
{{- end }}

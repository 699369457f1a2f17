{{- /* Template names are shared with parent charts, so each has a prefix. With --reuse-values, any value may be absent. */}}

{{- /* Renders the name of the objects, which is also their "app" label. */}}
{{- define "actormesh.fullname" }}
{{- $name := .Values.fullnameOverride | default (list .Release.Name .Values.nameOverride | compact | join "-") }}
{{- if gt (len $name) 57 }}
{{- fail (printf "The name %s has more than 57 characters, which is too long for its Services. Set a shorter fullnameOverride" $name) }}
{{- end }}
{{- $name }}
{{- end }}

{{- define "actormesh.mesh" }}{{ .Values.mesh | default .Release.Name }}{{ end }}

{{- /* The selector of a Deployment is immutable, so no label may be added here. */}}
{{- define "actormesh.selector" }}{ app: {{ include "actormesh.fullname" . | quote }} }{{ end }}

{{- define "actormesh.labels" }}
{{- merge (include "actormesh.selector" . | fromYaml) (include "actormesh.strings" .Values.commonLabels | fromYaml) | toJson }}
{{- end }}

{{- /* Renders "true" unless the field in (list map field) is false. */}}
{{- define "actormesh.unlessDisabled" }}
{{- if ne (get (first . | default dict) (last .) | toString) "false" }}true{{ end }}
{{- end }}

{{- define "actormesh.serviceAccount" }}
{{- $account := .Values.serviceAccount | default dict }}
{{- if include "actormesh.unlessDisabled" (list $account "create") }}
{{- $account.name | default (include "actormesh.fullname" .) }}
{{- else }}
{{- required "serviceAccount.name: set the name of the existing service account, because create is false" $account.name }}
{{- end }}
{{- end }}

{{- /* Renders the probe for (list path timings overrides). An override with another mechanism replaces httpGet. */}}
{{- define "actormesh.probe" }}
{{- $probe := index . 1 }}
{{- $overrides := last . | default dict }}
{{- if not (or $overrides.exec $overrides.tcpSocket $overrides.grpc) }}
{{- $_ := set $probe "httpGet" (dict "path" (first .) "port" "admin" "scheme" "HTTPS") }}
{{- end }}
{{- include "actormesh.override" (list $probe $overrides) }}
{{- end }}

{{- /* Quotes the scalar in (list name value). Helm reads the numbers of a file as floats, and prints large ones with an exponent. */}}
{{- define "actormesh.string" }}
{{- $value := last . }}
{{- if and (kindIs "float64" $value) (contains "e" (toString $value)) }}
{{- $value = toJson $value }}
{{- if not (regexMatch "^[0-9]{1,15}$" $value) }}
{{- fail (printf "%s: the number %s may have lost digits; put the value in quotes" (first .) $value) }}
{{- end }}
{{- end }}
{{- toString $value | quote }}
{{- end }}

{{- /* Renders the entries of a map with string values, as labels and annotations require. */}}
{{- define "actormesh.strings" }}
{{- range $key, $value := . }}
{{- if not (kindIs "invalid" $value) }}
{{ quote $key }}: {{ include "actormesh.string" (list $key $value) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Renders (list defaults overrides) as one map. Each field of the overrides replaces the default, even if it is false or 0. */}}
{{- define "actormesh.override" }}
{{- $result := first . }}
{{- range $key, $value := last . }}
{{- $_ := set $result $key $value }}
{{- end }}
{{- toJson $result }}
{{- end }}

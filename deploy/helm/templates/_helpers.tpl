{{- define "labels" }}{ app: {{ .Release.Name }} }{{ end }}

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

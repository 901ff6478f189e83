{{- define "tutti.name" -}}
{{- if contains "tutti" .Release.Name }}{{ .Release.Name }}{{ else }}{{ .Release.Name }}-tutti{{ end }}
{{- end }}

{{- define "tutti.selector" -}}
app.kubernetes.io/name: tutti
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "tutti.labels" -}}
{{ include "tutti.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: tutti-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{- define "tutti.image" -}}
{{- with .Values.orchestration.image }}{{ if .registry }}{{ .registry }}/{{ end }}{{ .repository }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end }}

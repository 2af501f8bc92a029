apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "seedlog.labels" . | nindent 4 }}
data:
  {{- range $kind := list "voter" "broker" }}
  {{ $kind }}.properties: | {{- include "seedlog.properties" (list $ $kind) | nindent 4 }}
  {{- end }}

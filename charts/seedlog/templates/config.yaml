apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "seedlog.labels" . | nindent 4 }}
data:
  {{- range $kind := list "voter" "broker" }}
  {{ $kind }}.properties: | {{- include "seedlog.properties" (list $ $kind) | nindent 4 }}
  {{- end }}
  run: |
    if ((POD_INDEX < {{ .Values.voters }})); then kind=voter; else kind=broker; fi
    exec /etc/kafka/docker/run "/mnt/shared/config/$kind.properties"

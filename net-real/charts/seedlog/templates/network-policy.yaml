{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "seedlog.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "seedlog.labels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    # Only this release's pods can reach the controller and inter-broker ports. Commands that run inside those pods
    # also need the client and metrics ports.
    - ports: [{port: 9092}, {port: 9093}, {port: 9094}, {port: 9404}]
      from:
        - podSelector:
            matchLabels: {{- include "seedlog.labels" . | nindent 14 }}
    {{- if .Values.hooks.enabled }}
    - ports: [{port: 9094}]
      from:
        - podSelector:
            matchLabels: {{- include "seedlog.hookLabels" . | nindent 14 }}
    {{- end }}
    - ports: [{port: 9092}]
      {{- if .Values.networkPolicy.clientsFrom }}
      from: {{ toJson .Values.networkPolicy.clientsFrom }}
      {{- else if not (include "seedlog.authenticatesClients" .) }}
      {{- include "seedlog.checkClientsKeepAccess" . }}
      from: [{podSelector: {}}]
      {{- end }}
    - ports: [{port: 9404}]
      {{- with .Values.networkPolicy.metricsFrom }}
      from: {{ toJson . }}
      {{- end }}
    {{- range .Values.externalListeners }}
    - ports: [{port: {{ .port }}}]
      {{- with .clientsFrom }}
      from: {{ toJson . }}
      {{- end }}
    {{- end }}
{{- end }}

{{/*
The configuration files, as pod annotations that the downward API mounts. They are part of the pod template, so a
container that restarts during an update keeps its revision's files. Helm would overwrite or delete a ConfigMap.
*/}}
{{- define "seedlog.files" -}}
config.seedlog.dev/run: | {{- include "seedlog.run" . | trim | nindent 2 }}
config.seedlog.dev/admin.properties: | {{- include "seedlog.adminProperties" . | nindent 2 }}
{{- range $kind := list "voter" "broker" }}
config.seedlog.dev/{{ $kind }}.properties: | {{- include "seedlog.properties" (list $ $kind) | nindent 2 }}
{{- end }}
{{- end }}

{{/* The script that starts a node. Its arguments go to `seedlog start`. */}}
{{- define "seedlog.run" -}}
{{- range $name, $listener := include "seedlog.externalListeners" . | fromJson }}
{{- if $listener.address }}
export ADDRESS_{{ upper $name }}="{{ replace "{id}" "${POD_INDEX}" $listener.address }}"
{{- else }}
addresses=({{ join "' '" $listener.resolved | squote }})
export ADDRESS_{{ upper $name }}=${addresses[POD_INDEX]}
{{- end }}
{{- end }}
{{- if and .Values.rack.enabled .Values.rack.names }}
{{- if lt (len .Values.rack.names) (add .Values.voters .Values.brokers) }}
{{- fail "rack.names needs an entry for each node" }}
{{- end }}
racks=({{ join " " .Values.rack.names }})
export POD_RACK=${racks[POD_INDEX]}
{{- else if .Values.rack.enabled }}
if [[ -z $POD_RACK ]]; then
  echo "This pod has no label {{ .Values.rack.topologyKey }}, so its rack is unknown; set rack.names" >&2
  exit 2
fi
{{- end }}
if ((POD_INDEX < {{ .Values.voters }})); then kind=voter; else kind=broker; fi
exec /etc/kafka/docker/run "/mnt/shared/config/$kind.properties" "$@"
{{- end }}

{{/* The pod fields that nodes and hooks share. The list of volumes comes last, so that the caller can extend it. */}}
{{- define "seedlog.podSpec" -}}
automountServiceAccountToken: {{ .Values.serviceAccount.automountToken }}
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
securityContext:
  runAsNonRoot: true
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with .Values.initContainers }}
initContainers: {{ toJson . }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
volumes:
  - name: config
    downwardAPI:
      items:
        {{- range list "run" "voter.properties" "broker.properties" "admin.properties" }}
        - {path: {{ . }}, fieldRef: {fieldPath: "metadata.annotations['config.seedlog.dev/{{ . }}']"}}
        {{- end }}
  {{- with .Values.tls.secretName }}
  - name: tls
    secret: {secretName: {{ . }}, defaultMode: 0440}
  {{- end }}
  {{- with .Values.sasl.secretName }}
  - name: sasl
    secret: {secretName: {{ . }}, defaultMode: 0440}
  {{- end }}
  {{- range .Values.volumes }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{/* The container fields that nodes and hooks share. */}}
{{- define "seedlog.container" -}}
image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
env:
  - {name: SEEDLOG_COMMAND_CONFIG, value: /mnt/shared/config/admin.properties}
  - name: POD_NAME
    valueFrom: {fieldRef: {fieldPath: metadata.name}}
  - name: POD_INDEX
    valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
  {{- if .Values.rack.enabled }}
  - name: POD_RACK
    valueFrom: {fieldRef: {fieldPath: "metadata.labels['{{ .Values.rack.topologyKey }}']"}}
  {{- end }}
  {{- range .Values.env }}
  - {{ toJson . }}
  {{- end }}
{{- with .Values.envFrom }}
envFrom: {{ toJson . }}
{{- end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/kafka/data}
  - {name: config, mountPath: /mnt/shared/config, readOnly: true}
  {{- if .Values.tls.secretName }}
  - {name: tls, mountPath: /etc/kafka/secrets, readOnly: true}
  {{- end }}
  {{- if .Values.sasl.secretName }}
  - {name: sasl, mountPath: /etc/kafka/sasl, readOnly: true}
  {{- end }}
  {{- range .Values.volumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

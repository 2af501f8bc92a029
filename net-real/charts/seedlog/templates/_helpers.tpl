{{- define "seedlog.labels" -}}
app.kubernetes.io/name: seedlog
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* Hook pods must not match the selectors of the services and the disruption budget. */}}
{{- define "seedlog.hookLabels" -}}
app.kubernetes.io/name: seedlog-hook
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The DNS domain of the pods' host names. */}}
{{- define "seedlog.domain" -}}
{{ .Release.Name }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "seedlog.clusterId" -}}
{{- $derivedId := printf "%s/%s" .Release.Namespace .Release.Name | sha256sum | trunc 16 | b64enc | trimSuffix "==" -}}
{{ .Values.clusterId | default $derivedId }}
{{- end }}

{{- define "seedlog.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (ternary .Release.Name "default" .Values.serviceAccount.create) }}
{{- end }}

{{- define "seedlog.providers" -}}
config.providers=env,directory
config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
config.providers.directory.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
{{- end }}

{{- define "seedlog.certificates" -}}
ssl.truststore.type=PEM
ssl.truststore.location=/etc/kafka/secrets/ca.crt
ssl.keystore.type=PEM
{{- if .Values.tls.combinedEntry }}
ssl.keystore.location=/etc/kafka/secrets/{{ .Values.tls.combinedEntry }}
{{- else }}
ssl.keystore.key=${directory:/etc/kafka/secrets:tls.key}
ssl.keystore.certificate.chain=${directory:/etc/kafka/secrets:tls.crt}
{{- end }}
{{- end }}

{{/* Commands inside a pod connect to the inter-broker listener, with the nodes' certificate. */}}
{{- define "seedlog.adminProperties" -}}
{{- $servers := list }}
{{- range $id := until (int .Values.voters) }}
{{- $servers = append $servers (printf "%s-%d.%s:9094" $.Release.Name $id (include "seedlog.domain" $)) }}
{{- end -}}
bootstrap.servers={{ join "," $servers }}
{{- if .Values.tls.secretName }}
security.protocol=SSL
{{ include "seedlog.providers" . }}
{{ include "seedlog.certificates" . }}
{{- range $prefix := list "" "listener.name.broker." }}
{{- range $key, $value := $.Values.config }}
{{- if or (hasPrefix (print $prefix "ssl.") $key) (and (not $prefix) (hasPrefix "config.providers" $key)) }}
{{ trimPrefix $prefix $key }}={{ toString $value | trim | replace "\n" "\\n" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Settings shared by all nodes. Kafka's config providers supply the per-pod values. */}}
{{- define "seedlog.settings" -}}
{{- if not (has (int .Values.voters) (list 1 3 5)) }}{{ fail "voters must be 1, 3 or 5" }}{{ end -}}
{{- $voters := list }}
{{- range $id := until (int .Values.voters) }}
{{- $voters = append $voters (printf "%d@%s-%d.%s:9093" $id $.Release.Name $id (include "seedlog.domain" $)) }}
{{- end }}
{{- $replicas := min 3 (add .Values.voters .Values.brokers) -}}
{{ include "seedlog.providers" . }}
seedlog.cluster.id={{ include "seedlog.clusterId" . }}
node.id=${env:POD_INDEX}
controller.quorum.voters={{ join "," $voters }}
controller.listener.names=CONTROLLER
inter.broker.listener.name=BROKER
log.dirs=/var/lib/kafka/data/logs
default.replication.factor={{ $replicas }}
{{- if gt (int .Values.voters) 1 }}
min.insync.replicas=2
{{- end }}
offsets.topic.replication.factor={{ $replicas }}
transaction.state.log.replication.factor={{ $replicas }}
transaction.state.log.min.isr={{ max 1 (sub $replicas 1) }}
seedlog.metrics.port=9404
{{- if .Values.rack.enabled }}
broker.rack=${env:POD_RACK}
{{- end }}
{{- if .Values.tls.secretName }}
ssl.client.auth=required
listener.name.client.ssl.client.auth={{ .Values.tls.clientAuth }}
{{ include "seedlog.certificates" . }}
{{- end }}
{{- end }}

{{/* Renders the properties file for a node type. Takes the root context and either "voter" or "broker". */}}
{{- define "seedlog.properties" -}}
{{- $root := index . 0 }}
{{- $isVoter := eq (index . 1) "voter" -}}
{{ include "seedlog.settings" $root }}
process.roles=broker{{ if $isVoter }},controller{{ end }}
{{- include "seedlog.listenerSettings" (list $root $isVoter) }}
{{- range $key, $value := $root.Values.config }}
{{ $key }}={{ ternary $value (toJson $value) (kindIs "string" $value) | trim | replace "\n" "\\n" }}
{{- end }}
{{- end }}

{{/*
The values that are fixed for the lifetime of the volumes. A rolling change of a static quorum could create two
majorities, or remove the voters that have the latest metadata.

The identity is stored in the StatefulSet's volume claim template. Kubernetes rejects changes to that template, which
protects users of `helm template` too, and copies it to the claims, which outlive `helm uninstall`.
*/}}
{{- define "seedlog.identity" -}}
voters={{ .Values.voters }},clusterId={{ include "seedlog.clusterId" . }}
{{- end }}

{{/* Rejects a change of the identity before Helm modifies any resource. */}}
{{- define "seedlog.checkIdentity" -}}
{{- $wanted := include "seedlog.identity" . }}
{{- $nodes := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- $claims := dig "spec" "volumeClaimTemplates" list $nodes }}
{{- range $id := until 5 }}
  {{- $name := printf "data-%s-%d" $.Release.Name $id }}
  {{- $claims = append $claims (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name) }}
{{- end }}
{{- range $claims }}
  {{- $existing := dig "metadata" "annotations" "seedlog.dev/identity" $wanted . }}
  {{- if ne $existing $wanted }}
    {{- $problem := printf "the volumes were created with %s, but the values have %s" $existing $wanted }}
    {{- fail (print "voters and clusterId cannot be changed: " $problem "; to add nodes, increase brokers") }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Rejects a value that contains a literal secret. Takes the setting's name and its value. */}}
{{- define "seedlog.checkNoSecret" -}}
{{- $key := index . 0 }}
{{- $value := toString (index . 1) }}
{{- $secrets := list }}
{{- if regexMatch `(^|\.)jaas\.` $key }}
  {{- $option := `(?i)\s(user_[^\s=]+|[^\s=]*(password|passphrase|secret))\s*=\s*("[^"]*"|'[^']*'|[^\s;]+)` }}
  {{- $secrets = regexFindAll $option $value -1 }}
{{- else if eq $key "seedlog.format.scram.credentials" }}
  {{- $secrets = regexFindAll `password\s*=[^,\]]*` $value -1 }}
{{- else if regexMatch "(password|passphrase|secret|secret.*key|keystore.key)$" $key }}
  {{- $secrets = list $value }}
{{- end }}
{{- range $secrets }}
  {{- if not (contains "${" .) }}
    {{- fail (print $key " would be visible in pod annotations; refer to a Secret with ${directory:PATH:ENTRY}") }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Rejects settings that would expose a secret, or bypass the checks of the identity or of authentication. */}}
{{- define "seedlog.checkOverrides" -}}
{{- $managed := list "controller.quorum.voters" "process.roles" "node.id" "seedlog.cluster.id" }}
{{- range $name, $_ := .Values.externalListeners }}
  {{- $managed = concat $managed (list "listeners" "advertised.listeners" "listener.security.protocol.map") }}
  {{- $managed = append $managed (printf "listener.name.%s.ssl.client.auth" $name) }}
{{- end }}
{{- $settings := keys .Values.config }}
{{- range $key, $value := .Values.config }}{{ include "seedlog.checkNoSecret" (list $key $value) }}{{ end }}
{{- range $mechanism, $jaas := .Values.sasl.jaas }}
  {{- include "seedlog.checkNoSecret" (list (print "sasl.jaas." $mechanism) $jaas) }}
{{- end }}
{{- range .Values.env }}
  {{- if and $.Values.externalListeners (hasSuffix "_AUTHORIZER_CLASS_NAME" .name) }}
    {{- fail "with external listeners, set authorizer.class.name in config, not in env" }}
  {{- end }}
  {{- if hasPrefix "KAFKA_" .name }}
    {{- $settings = append $settings (regexReplaceAll "^KAFKA_(CFG_)?" .name "" | lower | replace "_" ".") }}
  {{- end }}
{{- end }}
{{- range $settings }}
  {{- if has . $managed }}{{ fail (print . " is managed by the chart; remove it from config and env") }}{{ end }}
  {{- if and $.Values.tls.secretName (eq . "ssl.client.auth") }}
    {{- fail "ssl.client.auth controls authentication between the nodes; for clients, set tls.clientAuth instead" }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Not empty if every client on port 9092 must authenticate. */}}
{{- define "seedlog.authenticatesClients" -}}
{{- if or .Values.sasl.mechanisms (and .Values.tls.secretName (eq .Values.tls.clientAuth "required")) }}true{{ end }}
{{- end }}

{{/* Rejects an upgrade that would restrict port 9092 to the namespace without the user's decision. */}}
{{- define "seedlog.checkClientsKeepAccess" -}}
{{- $policy := lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace .Release.Name }}
{{- $isOpen := and .Release.IsUpgrade (not $policy) (lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name) }}
{{- range $rule := dig "spec" "ingress" list $policy }}
  {{- range $rule.ports }}
    {{- if and (eq (int .port) 9092) (not $rule.from) }}{{ $isOpen = true }}{{ end }}
  {{- end }}
{{- end }}
{{- if $isOpen }}
  {{- $problem := "this upgrade would cut off unauthenticated clients outside the namespace" }}
  {{- $choices := "[{podSelector: {}}] for this namespace, or [{namespaceSelector: {}}] for all pods" }}
  {{- fail (print $problem "; set networkPolicy.clientsFrom, for example to " $choices) }}
{{- end }}
{{- end }}

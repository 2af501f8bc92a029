{{/* A Kafka security protocol. Takes whether the listener uses TLS, and whether it uses SASL. */}}
{{- define "seedlog.protocol" -}}
{{ if index . 1 }}SASL_{{ end }}{{ if index . 0 }}SSL{{ else }}PLAINTEXT{{ end }}
{{- end }}

{{/*
Validates externalListeners, and returns them as JSON with their defaults applied. Each listener also gets `protocol`,
and `resolved`, which lists the advertised address of each node.
*/}}
{{- define "seedlog.externalListeners" -}}
{{- $result := dict }}
{{- $ports := list 9092 9093 9094 9404 }}
{{- $addresses := list }}
{{- range $name, $values := .Values.externalListeners }}
  {{- $path := print "externalListeners." $name }}
  {{- $listener := dict "type" "LoadBalancer" "tls" true "authentication" "sasl" }}
  {{- range $key, $value := $values }}{{ $_ := set $listener $key $value }}{{ end }}
  {{- if has $name (list "client" "broker" "controller" "metrics" "nodes") }}
    {{- fail (print $path ": this name is reserved") }}
  {{- end }}
  {{- if has (int $listener.port) $ports }}{{ fail (print $path ".port is already in use") }}{{ end }}
  {{- $ports = append $ports (int $listener.port) }}
  {{- include "seedlog.checkSecurity" (list $ $path $listener) }}
  {{- $count := int (add $.Values.voters $.Values.brokers) }}
  {{- if eq (empty $listener.address) (empty $listener.addresses) }}
    {{- fail (print $path " needs either address or addresses") }}
  {{- else if and $listener.addresses (lt (len $listener.addresses) $count) }}
    {{- fail (printf "%s.addresses needs an entry for each of the %d nodes" $path $count) }}
  {{- end }}
  {{- $resolved := list }}
  {{- range $id := until $count }}
    {{- $address := or $listener.address (index $listener.addresses $id) | replace "{id}" (toString $id) }}
    {{- if has $address $addresses }}
      {{- fail (printf "%s: each node needs its own address, but %s is used twice" $path $address) }}
    {{- end }}
    {{- $addresses = append $addresses $address }}
    {{- $resolved = append $resolved $address }}
  {{- end }}
  {{- $_ := set $listener "resolved" $resolved }}
  {{- $protocol := include "seedlog.protocol" (list $listener.tls (eq $listener.authentication "sasl")) }}
  {{- $_ := set $result $name (set $listener "protocol" $protocol) }}
{{- end }}
{{- toJson $result }}
{{- end }}

{{/* Rejects an unprotected external listener. Takes the root context, the listener's path and the listener. */}}
{{- define "seedlog.checkSecurity" -}}
{{- $values := (index . 0).Values }}
{{- $path := index . 1 }}
{{- $listener := index . 2 }}
{{- if and (or (not $listener.tls) (eq $listener.authentication "none")) (not $listener.allowInsecure) }}
  {{- fail (printf "%s requires TLS and authentication; to waive this, set %s.allowInsecure=true" $path $path) }}
{{- else if and $listener.tls (not $values.tls.secretName) }}
  {{- fail (print $path " uses TLS, so set tls.secretName") }}
{{- else if and (eq $listener.authentication "sasl") (not $values.sasl.mechanisms) }}
  {{- fail (printf "%s requires authentication; set sasl.mechanisms, or %s.authentication=mtls" $path $path) }}
{{- else if and (eq $listener.authentication "mtls") (not $listener.tls) }}
  {{- fail (print $path " cannot use client certificates without TLS") }}
{{- else if not (or (get $values.config "authorizer.class.name") $listener.allowWithoutAuthorizer) }}
  {{- $waiver := printf "to give its clients all permissions, set %s.allowWithoutAuthorizer=true" $path }}
  {{- fail (printf "%s requires authorizer.class.name in config; %s" $path $waiver) }}
{{- end }}
{{- end }}

{{/* The SASL settings for one listener. Takes the root context and the listener's name in lowercase. */}}
{{- define "seedlog.saslSettings" -}}
{{- $sasl := (index . 0).Values.sasl }}
{{- $prefix := print "listener.name." (index . 1) }}
{{ $prefix }}.sasl.enabled.mechanisms={{ join "," $sasl.mechanisms }}
{{- range $mechanism := $sasl.mechanisms }}
  {{- $jaas := get $sasl.jaas $mechanism }}
  {{- if hasPrefix "SCRAM-" $mechanism }}
    {{- $jaas = $jaas | default "org.apache.kafka.common.security.scram.ScramLoginModule required;" }}
  {{- end }}
  {{- $jaas = required (printf "sasl.mechanisms contains %s, so set sasl.jaas.%s" $mechanism $mechanism) $jaas }}
{{ $prefix }}.{{ lower $mechanism }}.sasl.jaas.config={{ $jaas | trim | replace "\n" " " }}
{{- end }}
{{- end }}

{{/* The listener and authentication settings. Takes the root context, and whether the node is a voter. */}}
{{- define "seedlog.listenerSettings" -}}
{{- $root := index . 0 }}
{{- $sasl := $root.Values.sasl }}
{{- $host := printf "${env:POD_NAME}.%s" (include "seedlog.domain" $root) }}
{{- $client := include "seedlog.protocol" (list $root.Values.tls.secretName $sasl.mechanisms) }}
{{- $internal := include "seedlog.protocol" (list $root.Values.tls.secretName false) }}
{{- $protocols := printf "CLIENT:%s,BROKER:%s,CONTROLLER:%s" $client $internal $internal }}
{{- $bound := print "CLIENT://:9092,BROKER://:9094" (ternary ",CONTROLLER://:9093" "" (index . 1)) }}
{{- $advertised := replace "://" (print "://" $host) $bound }}
{{- if $sasl.mechanisms }}{{ include "seedlog.saslSettings" (list $root "client") }}{{ end }}
{{- range $name, $listener := include "seedlog.externalListeners" $root | fromJson }}
  {{- $protocols = printf "%s,%s:%s" $protocols (upper $name) $listener.protocol }}
  {{- $bound = printf "%s,%s://:%d" $bound (upper $name) (int $listener.port) }}
  {{- $advertised = printf "%s,%s://${env:ADDRESS_%s}" $advertised (upper $name) (upper $name) }}
  {{- if eq $listener.authentication "sasl" }}{{ include "seedlog.saslSettings" (list $root $name) }}{{ end }}
  {{- if $listener.tls }}
listener.name.{{ $name }}.ssl.client.auth={{ ternary "required" "none" (eq $listener.authentication "mtls") }}
  {{- end }}
{{- end }}
listeners={{ $bound }}
advertised.listeners={{ $advertised }}
listener.security.protocol.map={{ $protocols }}
{{- $credentials := list }}
{{- range $sasl.mechanisms }}
  {{- if hasPrefix "SCRAM-" . }}
    {{- $_ := required "SCRAM needs an initial user, so set sasl.secretName" $sasl.secretName }}
    {{- $password := "${directory:/etc/kafka/sasl:password}" }}
    {{- $credentials = append $credentials (printf "%s=[name=%s,password=%s]" . $sasl.initialUser $password) }}
  {{- end }}
{{- end }}
{{- if and $credentials (index . 1) }}
seedlog.format.scram.credentials={{ join " " $credentials }}
{{- end }}
{{- end }}

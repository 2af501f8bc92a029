{{- range $name, $listener := include "seedlog.externalListeners" . | fromJson }}
{{- /* Each listener has a bootstrap service, and a service for each broker, because clients must choose the broker. */}}
{{- $ports := dict "bootstrap" $listener.bootstrapPort }}
{{- range $id, $address := $listener.resolved }}
{{- $_ := set $ports (toString $id) (splitList ":" $address | last) }}
{{- end }}
{{- range $id, $port := $ports }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ $name }}-{{ $id }}
  labels: {{- include "seedlog.labels" $ | nindent 4 }}
  {{- with $listener.annotations }}
  annotations: {{ toJson . | replace "{id}" $id }}
  {{- end }}
spec:
  type: {{ $listener.type }}
  {{- with $listener.serviceSpec }}{{ toYaml . | nindent 2 }}{{ end }}
  selector: {{- include "seedlog.labels" $ | nindent 4 }}
  {{- if ne $id "bootstrap" }}
    statefulset.kubernetes.io/pod-name: {{ $.Release.Name }}-{{ $id }}
  # A broker that is still catching up may already lead partitions.
  publishNotReadyAddresses: true
  {{- end }}
  ports:
    - name: {{ quote $name }}
      port: {{ $port | default $listener.port }}
      targetPort: {{ $listener.port }}
      {{- if and $port (eq $listener.type "NodePort") }}
      nodePort: {{ $port }}
      {{- end }}
{{- end }}
{{- end }}

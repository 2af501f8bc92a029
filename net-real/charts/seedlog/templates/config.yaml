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
    # kubectl apply updates this ConfigMap even if Kubernetes rejects the change to the StatefulSet.
    if [[ $VOLUME_IDENTITY != {{ include "seedlog.identity" . | squote }} ]]; then
      echo "voters and clusterId cannot be changed; restore the chart values $VOLUME_IDENTITY" >&2
      exit 2
    fi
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
    exec /etc/kafka/docker/run "/mnt/shared/config/$kind.properties"

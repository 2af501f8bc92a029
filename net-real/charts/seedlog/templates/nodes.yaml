{{- include "seedlog.checkIdentity" . }}
{{- include "seedlog.checkOverrides" . -}}
# All nodes are in a single StatefulSet, because Kubernetes would update multiple StatefulSets concurrently.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "seedlog.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-nodes
  replicas: {{ add .Values.voters .Values.brokers }}
  # Start the pods in parallel, because no voter in a new cluster becomes ready until all voters are running.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.minReadySeconds }}
  selector:
    matchLabels: {{- include "seedlog.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "seedlog.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        {{- include "seedlog.files" . | nindent 8 }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      serviceAccountName: {{ include "seedlog.serviceAccount" . }}
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "seedlog.labels" . | nindent 14 }}
        {{- if .Values.rack.enabled }}
        - topologyKey: {{ .Values.rack.topologyKey }}
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.rack.whenUnsatisfiable }}
          labelSelector:
            matchLabels: {{- include "seedlog.labels" . | nindent 14 }}
        {{- end }}
      {{- with .Values.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      {{- include "seedlog.podSpec" . | nindent 6 }}
      containers:
        - name: seedlog
          command: [bash, /mnt/shared/config/run]
          {{- include "seedlog.container" . | nindent 10 }}
          ports:
            - {name: client, containerPort: 9092}
            - {name: metrics, containerPort: 9404}
            {{- range $name, $listener := .Values.externalListeners }}
            - {name: {{ quote $name }}, containerPort: {{ $listener.port }}}
            {{- end }}
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          # A node is ready once it has caught up and is reachable. Rolling updates and evictions wait for readiness.
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{ toJson .Values.resources }}
  volumeClaimTemplates:
    - metadata:
        name: data
        annotations:
          seedlog.dev/identity: {{ include "seedlog.identity" . }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}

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
  selector:
    matchLabels: {{- include "seedlog.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "seedlog.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        checksum/config: {{ include (print .Template.BasePath "/config.yaml") . | sha256sum }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      serviceAccountName: {{ include "seedlog.serviceAccount" . }}
      automountServiceAccountToken: {{ .Values.serviceAccount.automountToken }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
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
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      {{- with .Values.initContainers }}
      initContainers: {{ toJson . }}
      {{- end }}
      containers:
        - name: seedlog
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          command: [bash, /mnt/shared/config/run]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_INDEX
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - name: VOLUME_IDENTITY
              value: {{ include "seedlog.identity" . }}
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
          # A node is ready once it has caught up. Rolling updates and the disruption budget wait for readiness.
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
          resources: {{ toJson .Values.resources }}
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
      volumes:
        - name: config
          configMap: {name: {{ .Release.Name }}}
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

{{- $count := int (add .Values.voters .Values.brokers) }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- $account := include "seedlog.serviceAccount" . }}
{{- range $operation := ternary (list "upgrade" "rollback") list .Values.hooks.enabled }}
---
# Rejects an unsafe {{ $operation }} before Helm changes anything. `--no-hooks` skips this check.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $.Release.Name }}-{{ $operation }}
  labels: {{- include "seedlog.hookLabels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: pre-{{ $operation }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed{{ if eq $operation "upgrade" }},hook-succeeded{{ end }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 240
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels: {{- include "seedlog.hookLabels" $ | nindent 8 }}
        {{- with $.Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations: {{- include "seedlog.files" $ | nindent 8 }}
        {{- with $.Values.hooks.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      restartPolicy: Never
      {{- if $.Values.hooks.serviceAccountName }}
      serviceAccountName: {{ $.Values.hooks.serviceAccountName }}
      {{- else if or (not $.Values.serviceAccount.create) (lookup "v1" "ServiceAccount" $.Release.Namespace $account) }}
      serviceAccountName: {{ $account }}
      {{- end }}
      {{- with $.Values.affinity.nodeAffinity }}
      affinity: {nodeAffinity: {{ toJson . }}}
      {{- end }}
      {{- include "seedlog.podSpec" $ | nindent 6 }}
        - {name: data, emptyDir: {}}
      containers:
        - name: check
          {{- include "seedlog.container" $ | nindent 10 }}
          resources:
            requests: {cpu: 10m, memory: 128Mi}
            limits: {{ toJson $.Values.resources.limits }}
          command:
            - bash
            - -ec
            - |
              # Rollbacks and `helm template` cannot read the StatefulSet, but DNS shows whether another pod is running.
              removes_pods=0
              ! nslookup -type=a {{ $.Release.Name }}-{{ $count }}.{{ include "seedlog.domain" $ }} &>/dev/null || removes_pods=1
              {{- if eq $operation "upgrade" }}
              for id in 0 {{ if $.Values.brokers }}{{ sub $count 1 }}{{ end }}; do
                SEEDLOG_LOG_LEVEL=warn POD_NAME={{ $.Release.Name }}-$id POD_INDEX=$id bash /mnt/shared/config/run --dry-run
              done
              (({{ dig "spec" "replicas" 0 $running }} <= {{ $count }})) || removes_pods=1
              ((removes_pods)) || exit 0
              {{- else }}
              # Helm shows this only after a failure. Helm then leaves the release in the state pending-rollback.
              trap 'echo "To unblock upgrades, roll back to the revision that helm history lists as deployed."' EXIT
              {{- end }}
              # A plan lists every broker that is registered or has replicas.
              if ! plan=$(seedlog balance --json); then
                echo "Failed to verify that this {{ $operation }} removes only decommissioned brokers."
                echo "To continue without this check, add --no-hooks."
                exit $removes_pods
              fi
              for id in $(echo "$plan" | grep -o '"broker":[0-9]*' | cut -d: -f2); do
                if ((id >= {{ $count }})); then
                  echo "This {{ $operation }} would remove broker $id, which is still part of the cluster."
                  echo "First run: seedlog broker decommission $id --execute"
                  exit 1
                fi
              done
{{- end }}

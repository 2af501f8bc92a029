# The bootstrap service for clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "seedlog.labels" . | nindent 4 }}
spec:
  selector: {{- include "seedlog.labels" . | nindent 4 }}
  ports:
    - {name: client, port: 9092}
---
# A headless service that gives each pod a DNS name. It includes unready pods, because voters must find each other
# before they become ready, and clients must be able to reach a broker that is still catching up.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes
  labels: {{- include "seedlog.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "seedlog.labels" . | nindent 4 }}
  ports:
    - {name: client, port: 9092}
    - {name: controller, port: 9093}
    - {name: broker, port: 9094}
    - {name: metrics, port: 9404}

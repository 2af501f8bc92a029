# The address from which clients bootstrap.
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
# The names of the pods. Voters must find each other before they are ready, and clients reach a broker that catches up.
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

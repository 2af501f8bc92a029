apiVersion: v2
name: seedlog
description: An event streaming platform that speaks the Apache Kafka protocol.
version: 0.1.0
appVersion: 0.1.0
# The chart derives node ids from the apps.kubernetes.io/pod-index label, which requires Kubernetes 1.28.
kubeVersion: ">=1.28.0-0"

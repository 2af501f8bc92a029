apiVersion: v2
name: seedlog
description: An event streaming platform that speaks the Apache Kafka protocol. No Kubernetes has run this chart yet.
version: 0.1.0
appVersion: 0.1.0
# Node ids come from the label apps.kubernetes.io/pod-index.
kubeVersion: ">=1.28.0-0"

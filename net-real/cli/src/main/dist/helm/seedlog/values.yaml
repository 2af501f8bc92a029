image:
  # Push the image to a registry that the cluster can reach, and name it here.
  repository: seedlog
  # By default the chart's appVersion.
  tag: ""
  pullSecrets: []

# The nodes that are broker and controller: 1, 3 or 5. Their number cannot change after the installation.
voters: 3
# Further brokers, whose ids follow those of the voters. Move their partitions away before you lower this number.
brokers: 0

# By default derived from the namespace and the name of the release. It cannot change either.
clusterId: ""
clusterDomain: cluster.local

# Settings of all nodes, with Kafka's names. They prevail over the chart's.
config: {}
# More variables of the containers, such as KAFKA_HEAP_OPTS.
env: []

tls:
  # A secret with tls.crt, tls.key (PKCS#8) and ca.crt. All listeners then use TLS, and nodes authenticate each other.
  # The certificate must name the service and *.RELEASE-nodes.NAMESPACE.svc.cluster.local.
  secretName: ""
  # An entry of the secret with key and certificates, such as cert-manager's tls-combined.pem. Nodes then load a renewed
  # certificate while they run; otherwise they need a restart.
  combinedEntry: ""
  # none, requested or required: whether clients need a certificate.
  clientAuth: none

storage:
  size: 10Gi
  className: ""

# The heap can grow to a quarter of the memory limit.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

nodeSelector: {}
tolerations: []

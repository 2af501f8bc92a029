image:
  # Push the image to a registry that the Kubernetes cluster can reach, and set the repository here.
  repository: seedlog
  # Defaults to the chart's appVersion.
  tag: ""
  pullSecrets: []

# The number of nodes that are both broker and controller: 1, 3 or 5. Cannot be changed after installation.
voters: 3
# The number of additional broker-only nodes. Their ids follow the voters' ids. Before you lower this number, reassign
# the partitions of the brokers that will be removed.
brokers: 0

# By default, derived from the namespace and the release name. Cannot be changed after installation.
clusterId: ""
clusterDomain: cluster.local

# Settings for all nodes, using Kafka's setting names. These override the chart's own settings.
config: {}
# Additional environment variables for the containers, such as KAFKA_HEAP_OPTS.
env: []

tls:
  # The name of a Secret that contains tls.crt, tls.key (PKCS#8) and ca.crt. If set, all listeners use TLS, and the
  # nodes authenticate each other. The certificate must be valid for the bootstrap service name and for
  # *.RELEASE-nodes.NAMESPACE.svc.cluster.local.
  secretName: ""
  # The Secret entry that holds both the private key and the certificates, such as cert-manager's tls-combined.pem. If
  # set, nodes reload a renewed certificate at runtime. Otherwise, a renewal requires a restart.
  combinedEntry: ""
  # Whether clients must present a certificate: none, requested or required.
  clientAuth: none

storage:
  size: 10Gi
  className: ""

# By default, the JVM heap can grow to a quarter of the memory limit.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

nodeSelector: {}
tolerations: []

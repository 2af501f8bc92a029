image:
  # Push the image to a registry that the Kubernetes cluster can reach, and set the repository here.
  repository: seedlog
  # Defaults to the chart's appVersion.
  tag: ""
  pullSecrets: []

# The number of nodes that are both broker and controller: 1, 3 or 5. Cannot be changed after installation.
voters: 3
# The number of additional broker-only nodes. Their ids follow the voters' ids. Before you lower this number,
# decommission the brokers that will be removed.
brokers: 0

# How long a rolling update waits after a pod has become ready, so that its old address leaves the clients' DNS caches.
minReadySeconds: 35

hooks:
  # Runs a Job that validates the configuration before an upgrade, and prevents the removal of brokers that are in use.
  enabled: true
  # The hook's pod does not get the nodes' podAnnotations. Use these to inject secrets, or to disable a sidecar.
  podAnnotations: {}
  # Defaults to the nodes' service account if Helm can see that it exists, and to "default" otherwise.
  serviceAccountName: ""

# By default, derived from the namespace and the release name. Cannot be changed after installation.
clusterId: ""
clusterDomain: cluster.local

# Settings for all nodes, using Kafka's setting names. These override the chart's own settings, except for the
# node's identity, the quorum, ssl.client.auth, and the protection of external listeners. They are stored in pod
# annotations, so keep passwords in a mounted Secret, and refer to them as ${directory:PATH:ENTRY}.
config: {}
# Additional environment variables for the containers, such as KAFKA_HEAP_OPTS, KAFKA_OPTS or CLASSPATH.
env: []
envFrom: []
# Additional volumes, such as a keytab or plugin jars, and init containers that fill them. All use Kubernetes' syntax.
volumes: []
volumeMounts: []
initContainers: []
podLabels: {}
podAnnotations:
  prometheus.io/scrape: "true"
  prometheus.io/port: "9404"

tls:
  # The name of a Secret that contains tls.crt, tls.key (PKCS#8) and ca.crt. If set, all listeners use TLS, and the
  # nodes authenticate each other. The certificate must be valid for the bootstrap service name and for
  # *.RELEASE-nodes.NAMESPACE.svc.cluster.local, and for the host names of external listeners.
  secretName: ""
  # The Secret entry that holds both the private key and the certificates, such as cert-manager's tls-combined.pem. If
  # set, nodes reload a renewed certificate at runtime. Otherwise, a renewal requires a restart.
  combinedEntry: ""
  # Whether clients on port 9092 must present a certificate: none, requested or required.
  clientAuth: none

sasl:
  # Any of SCRAM-SHA-256, SCRAM-SHA-512, PLAIN, GSSAPI and OAUTHBEARER. If set, clients on port 9092 must authenticate.
  mechanisms: []
  # The first SCRAM user, and a Secret whose entry "password" holds the user's password, which must not contain commas.
  # The user is created only when a new cluster starts.
  initialUser: admin
  secretName: ""
  # The JAAS configuration for each mechanism other than SCRAM. It is stored in pod annotations, so keep passwords in
  # the Secret above, and refer to them as ${directory:/etc/kafka/sasl:ENTRY}.
  jaas: {}

# Listeners for clients outside Kubernetes, by name (lowercase letters and digits). Each listener gets a bootstrap
# service and one service per broker. Only the port and the addresses are required.
externalListeners: {}
#  public:
#    # The container port.
#    port: 9095
#    # LoadBalancer, NodePort, or ClusterIP for use behind your own TCP proxy.
#    type: LoadBalancer
#    # The advertised address, in which {id} is the node id. Its port is also the service's port or node port.
#    address: kafka-{id}.example.com:9095
#    # Alternatively, one address per node, ordered by node id.
#    addresses: []
#    # The bootstrap service's port or node port. Defaults to the container port, and to a random node port.
#    bootstrapPort: 9095
#    tls: true
#    # sasl, mtls (client certificates) or none.
#    authentication: sasl
#    # Must be true if tls is false or authentication is none.
#    allowInsecure: false
#    # Must be true if config has no authorizer.class.name, which gives every client all permissions.
#    allowWithoutAuthorizer: false
#    # Service annotations, in which {id} is the node id or "bootstrap".
#    annotations: {}
#    # Additional service fields, such as loadBalancerSourceRanges or externalTrafficPolicy.
#    serviceSpec: {}
#    # The NetworkPolicy peers that may connect. An empty list allows all peers.
#    clientsFrom: []

rack:
  # Spreads the pods across zones, and sets broker.rack to the pod's zone.
  enabled: false
  # The node label that identifies the rack. The broker reads it from its pod. Kubernetes 1.35 and newer copy the zone
  # and region labels from the node to the pod.
  topologyKey: topology.kubernetes.io/zone
  # DoNotSchedule or ScheduleAnyway, for a pod that cannot be spread evenly.
  whenUnsatisfiable: DoNotSchedule
  # If pods do not get the label, list each node's rack here, ordered by node id.
  names: []

serviceAccount:
  create: true
  # Defaults to the release name, or to "default" if create is false.
  name: ""
  # For example, eks.amazonaws.com/role-arn gives the pods an IAM role for tiered storage.
  annotations: {}
  # Seedlog does not use the Kubernetes API, but a plugin may need the token.
  automountToken: false

networkPolicy:
  # Allows only this release's pods to connect to the controller port (9093) and the inter-broker port (9094).
  enabled: true
  # The NetworkPolicy peers that may connect to port 9092. An empty list allows all peers if clients must authenticate,
  # and otherwise only the pods in this namespace.
  clientsFrom: []
  # The peers that may connect to port 9404. An empty list allows all peers.
  metricsFrom: []

# Resources for the Prometheus Operator, which must be installed.
monitoring:
  podMonitor: false
  # The content of a Prometheus rule file, for a PrometheusRule. Set it with --set-file.
  rules: ""
  # The labels by which your Prometheus selects these resources.
  labels: {}

storage:
  size: 10Gi
  className: ""

# By default, the JVM heap can grow to a quarter of the memory limit.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

nodeSelector: {}
tolerations: []
# By default, pods prefer separate hosts. A podAntiAffinity can make that a requirement.
affinity: {}
priorityClassName: ""

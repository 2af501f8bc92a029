apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# Anonymous access is acceptable only because nothing can reach the check's network namespace.
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
clusterDNS: [10.244.0.1]
clusterDomain: cluster.local
resolvConf: ""
failSwapOn: false
# The defaults of the next two settings need CAP_SYS_RESOURCE.
oomScoreAdj: 0
maxOpenFiles: 20000
volumePluginDir: /var/lib/kubelet/volume-plugins
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}

# Prometheus alert rules for Seedlog. Add this file to rule_files in prometheus.yml, and scrape every node:
#   scrape_configs: [{job_name: seedlog, static_configs: [{targets: ["host1:9404", "host2:9404", "host3:9404"]}]}]
groups:
  - name: seedlog
    rules:
      - alert: SeedlogNodeDown
        expr: up{job="seedlog"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.instance }} is down or unreachable"
          description: >-
            Prometheus cannot scrape the node. Check the process, the network and the metrics port. See
            specs/guides/monitor.md.
      - alert: SeedlogOfflinePartitions
        expr: max(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader"
          description: >-
            Clients cannot read or write these partitions. Run 'seedlog status' to list them, then start their brokers
            and mount any missing disks. See specs/guides/monitor.md.
      - alert: SeedlogNoActiveController
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The cluster has {{ $value }} active controllers instead of one"
          description: >-
            Without an active controller, leader elections and metadata changes are blocked. Check that a majority of
            the controllers are running and can reach each other. See specs/guides/monitor.md.
      - alert: SeedlogUnderMinIsr
        expr: sum by (instance) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} partitions that are below min.insync.replicas"
          description: >-
            These partitions reject writes with acks=all. Run 'seedlog status' to find the out-of-sync replicas. See
            specs/guides/monitor.md.
      - alert: SeedlogBrokerFenced
        expr: max(kafka_controller_kafkacontroller_fencedbrokercount) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} registered brokers are fenced"
          description: >-
            Run 'seedlog status' to find the brokers, then start or decommission them. See specs/guides/monitor.md.
      - alert: SeedlogBrokerUnreachable
        expr: max by (broker) (kafka_controller_kafkacontroller_disconnectedpeercount) > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} brokers cannot connect to broker {{ $labels.broker }}"
          description: >-
            Check the broker's advertised.listeners, DNS record, certificate and firewall. See specs/guides/monitor.md.
      - alert: SeedlogCertificateExpiring
        expr: max by (instance) (kafka_server_certificate_renewaldue) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} must be renewed"
          description: >-
            The node's log names the certificate and its expiry time. See specs/guides/monitor.md.
      - alert: SeedlogCertificateExpired
        expr: min by (instance) (kafka_server_certificate_remainingseconds) <= 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A certificate of {{ $labels.instance }} has expired"
          description: >-
            New TLS connections fail. Renew the certificate before you restart any node. See specs/guides/monitor.md.
      - alert: SeedlogHeapExceedsMemory
        expr: kafka_server_kafkaserver_memoryheadroombytes < 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.instance }} does not fit its memory limit"
          description: >-
            The kernel may kill the node under load. Lower -Xmx, or raise the memory limit. See specs/guides/monitor.md.
      - alert: SeedlogFailedRequests
        expr: increase(kafka_server_requestfailures_failedrequests_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Requests to {{ $labels.instance }} failed with an unexpected exception"
          description: >-
            This is a bug in Seedlog. Please report it, and include the exception from the node's log. See
            specs/guides/monitor.md.
      - alert: SeedlogUnderReplicated
        expr: sum by (instance) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} under-replicated partitions"
          description: >-
            Some followers are out of sync. Run 'seedlog status' to find the affected brokers. See
            specs/guides/monitor.md.
      - alert: SeedlogCorruptReplicas
        expr: sum by (instance) (kafka_server_replicamanager_corruptreplicacount) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} corrupt replicas that have not been repaired"
          description: >-
            Automatic repair needs an intact replica. Check the broker's log for the affected partitions, and start all
            brokers that host them. See specs/guides/monitor.md.
      - alert: SeedlogIsrChanges
        expr: sum by (instance) (rate(kafka_server_replicamanager_isrshrinks_total[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "ISRs are shrinking frequently on leader {{ $labels.instance }}"
          description: >-
            Followers keep falling out of sync. Check for slow disks, network problems and long garbage collection
            pauses. See specs/guides/monitor.md.
      - alert: SeedlogLogDirectoryOffline
        expr: kafka_log_logmanager_logdirectoryoffline > 0
        labels: {severity: critical}
        annotations:
          summary: "Log directory {{ $labels.logDirectory }} on {{ $labels.instance }} is offline"
          description: >-
            A write or flush failed, or reads failed repeatedly. Check the disk, then restart the broker. See
            specs/guides/monitor.md.
      - alert: SeedlogCommittedRecordsQuarantined
        expr: >
          kafka_server_replicamanager_quarantinedcommittedrecords > 0 unless
          kafka_server_replicamanager_quarantinedcommittedrecords == kafka_server_replicamanager_quarantinedcommittedrecords offset 1d
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} quarantined {{ $value }} committed records that the leader was missing"
          description: >-
            Acknowledged records may have been lost. Keep the *.truncated-*-stray files, which may hold the only copy.
            See specs/guides/monitor.md.
      - alert: SeedlogClockJumped
        expr: kafka_server_replicamanager_ignoredclockjumpms > 0
        labels: {severity: critical}
        annotations:
          summary: "The wall clock of {{ $labels.instance }} jumped forward by {{ $value }} ms"
          description: >-
            If the new time is wrong, correct it within 24 hours, and before you restart the broker. Otherwise,
            retention deletes records too early. See specs/guides/monitor.md.
      - alert: SeedlogShardStalled
        expr: kafka_server_kafkaserver_stalledshardcount > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} stalled shards"
          description: >-
            Check the disk that the broker's log names. See specs/guides/monitor.md.
      - alert: SeedlogLogDirectoryStalled
        expr: kafka_server_kafkaserver_stalledlogdirectorycount > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} log directories that complete no fsync"
          description: >-
            Check the disk that the broker's log names. See specs/guides/monitor.md.
      - alert: SeedlogDiskFull
        expr: kafka_log_logmanager_usablebytes / kafka_log_logmanager_totalbytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Log directory {{ $labels.logDirectory }} on {{ $labels.instance }} has only {{ $value | humanizePercentage }} free space"
          description: >-
            Reduce retention, move replicas or enlarge the volume before the disk fills up. See specs/guides/monitor.md.
      - alert: SeedlogLogDirectoryLowOnSpace
        expr: kafka_log_logmanager_logdirectorylowonspace > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Log directory {{ $labels.logDirectory }} on {{ $labels.instance }} is low on disk space"
          description: >-
            Free space fell below seedlog.disk.reserve.bytes. Replicas in this directory leave the ISR or reject writes
            until space is freed. See specs/guides/monitor.md.
      - alert: SeedlogConsumerLagGrowing
        expr: kafka_consumergroup_lag_sum > 10000 and deriv(kafka_consumergroup_lag_sum[15m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Consumer group {{ $labels.consumergroup }} is {{ $value }} records behind, and the lag is growing"
          description: >-
            The group has stopped or cannot keep up. Run 'seedlog group describe' to see its members and the lag per
            partition. See specs/guides/monitor.md.
      - alert: SeedlogSlowProduce
        expr: kafka_network_requestmetrics_totaltimems{request="Produce",quantile="0.99"} > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The 99th percentile produce latency on {{ $labels.instance }} is {{ $value }} ms"
          description: >-
            Check for slow followers, slow disks, high CPU usage and long garbage collection pauses. See
            specs/guides/monitor.md.
      - alert: SeedlogMemoryBudget
        expr: increase(kafka_network_socketserver_memorypoolevictions[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is closing connections or evicting fetch sessions to free memory"
          description: >-
            The client memory budget is exhausted. The node's log identifies the user that holds the most memory. Stop
            that client or increase the heap. See specs/guides/monitor.md.
      - alert: SeedlogGarbageCollection
        expr: sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="seedlog"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time on garbage collection"
          description: >-
            The heap may be too small. Increase it, for example with KAFKA_HEAP_OPTS=-Xmx4g.
            See specs/guides/monitor.md.
      - alert: SeedlogBudgetNearlyExhausted
        expr: kafka_server_budget_used{resource!~"remote-.*"} / kafka_server_budget_max > 0.7
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is using {{ $value | humanizePercentage }} of its {{ $labels.resource }} budget"
          description: >-
            The node will reject new state or connections when the budget is exhausted. Reduce usage or raise the limit.
            See specs/guides/monitor.md.
      - alert: SeedlogBudgetRejections
        expr: increase(kafka_server_budget_rejections[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is rejecting requests or connections that exceed its {{ $labels.resource }} budget"
          description: >-
            Reduce usage of this resource or raise the limit. See specs/guides/monitor.md.
      - alert: SeedlogEventLoopOverloaded
        expr: min_over_time(kafka_server_budget_waiting{resource="event-loop-work"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has had a backlog of CPU-intensive requests for five minutes"
          description: >-
            Check for batches with extreme compression ratios, and for topics whose compression.type forces
            recompression. See specs/guides/monitor.md.
      - alert: SeedlogShardSaturated
        expr: avg_over_time(kafka_network_processor_idlepercent{networkProcessor!="control"}[5m]) < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Shard {{ $labels.networkProcessor }} of {{ $labels.instance }} is more than 80% busy"
          description: >-
            If all shards are busy and the host has idle cores, raise seedlog.shards. See specs/guides/monitor.md.
      - alert: SeedlogBalancerStalled
        expr: kafka_controller_balancer_stalls > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The balancer has had stalled work for 30 minutes"
          description: >-
            Run 'seedlog balance status' to see the affected partitions or brokers and the reasons. See
            specs/guides/monitor.md.
      - alert: SeedlogObjectStoreUnusable
        expr: kafka_server_tieredstorage_storecheckfailing > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use the object store"
          description: >-
            Segments of tiered topics are accumulating on disk. Run 'seedlog status' to check for an outage, invalid
            credentials, or a mismatch with the cluster metadata. See specs/guides/monitor.md.
      - alert: SeedlogTieredStorageErrors
        expr: kafka_server_tieredstorage_failingpartitioncount > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Tiered storage is failing for {{ $value }} partitions on {{ $labels.instance }}"
          description: >-
            These partitions keep their segments on disk, so disk usage grows. Check 'seedlog status' and the broker's
            log for errors and missing records. See specs/guides/monitor.md.
      - alert: SeedlogRemoteCopyLag
        expr: min_over_time(kafka_server_brokertopicmetrics_remotecopylagsegments{topic!=""}[30m]) > 0 and delta(kafka_server_brokertopicmetrics_remotecopylagbytes[30m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Uploads of topic {{ $labels.topic }} on {{ $labels.instance }} are falling behind"
          description: >-
            Check for a slow object store, a low remote.log.manager.copy.max.bytes.per.second quota, or a hanging
            transaction. See specs/guides/monitor.md.

# Alert rules for Seedlog. Name this file in rule_files of prometheus.yml, and scrape each node:
#   scrape_configs: [{job_name: seedlog, static_configs: [{targets: ["host1:9404", "host2:9404", "host3:9404"]}]}]
groups:
  - name: seedlog
    rules:
      - alert: SeedlogNodeDown
        expr: up{job="seedlog"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not respond"
      - alert: SeedlogOfflinePartitions
        expr: max(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader"
          description: "Start the brokers and mount the disks that have their replicas; kafka-topics --unavailable-partitions lists them."
      - alert: SeedlogNoActiveController
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "There are {{ $value }} active controllers"
          description: "Topics and leaders cannot change. A majority of the controllers must run and reach each other."
      - alert: SeedlogUnderMinIsr
        expr: sum by (instance) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} partitions that reject acks=all"
      - alert: SeedlogFailedRequests
        expr: increase(kafka_server_requestfailures_failedrequests_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Requests to {{ $labels.instance }} have failed with an unexpected exception"
          description: "This is a bug of Seedlog. Please report the node's log line with 'this is a bug'."
      - alert: SeedlogUnderReplicated
        expr: sum by (instance) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} partitions with replicas that are not in sync"
      - alert: SeedlogDamagedReplicas
        expr: sum by (instance) (kafka_server_replicamanager_damagedreplicacount) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} damaged replicas that no other replica has repaired"
          description: "The node's log names the offsets after 'cannot read', or a log older than its assignment. See 'A damaged disk' in specs/guides/repair.md."
      - alert: SeedlogIsrChanges
        expr: sum by (instance) (rate(kafka_server_replicamanager_isrshrinks_total[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Replicas keep leaving the ISRs of the partitions that {{ $labels.instance }} leads"
          description: "Look for a slow disk or network, or for long garbage collections."
      - alert: SeedlogLogDirectoryOffline
        expr: kafka_log_logmanager_logdirectoryoffline > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use {{ $labels.logDirectory }}"
          description: "A write or a flush has failed, or reads keep failing. See 'A lost disk' in specs/guides/repair.md."
      - alert: SeedlogCommittedRecordsSetAside
        expr: >
          kafka_server_replicamanager_setasidecommittedrecords > 0 unless
          kafka_server_replicamanager_setasidecommittedrecords == kafka_server_replicamanager_setasidecommittedrecords offset 1d
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has truncated {{ $value }} committed records to follow a leader"
          description: "They are in files named *.truncated-*-stray, which may be the only copy. See specs/guides/repair.md."
      - alert: SeedlogDiskFull
        expr: kafka_log_logmanager_usablebytes / kafka_log_logmanager_totalbytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanizePercentage }} of {{ $labels.logDirectory }} is left"
      - alert: SeedlogDirectoryShortOfRoom
        expr: kafka_log_logmanager_logdirectoryshortofroom > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: {{ $labels.logDirectory }} has reached its reserve"
          description: "Its replicas leave the ISR, or their producers are rejected. See specs/guides/repair.md."
      - alert: SeedlogConsumerLagGrows
        expr: kafka_consumergroup_lag_sum > 10000 and deriv(kafka_consumergroup_lag_sum[15m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.consumergroup }} lags by {{ $value }} records, and more each minute"
      - alert: SeedlogSlowProduce
        expr: kafka_network_requestmetrics_totaltimems{request="Produce",quantile="0.99"} > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One of 100 Produce requests to {{ $labels.instance }} takes {{ $value }} ms"
      - alert: SeedlogMemoryBudget
        expr: increase(kafka_network_socketserver_memorypoolevictions[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} closes connections or drops fetch sessions, because its memory is short"
          description: "Its log names the largest user. Stop that client, or give the node a larger heap."
      - alert: SeedlogGarbageCollection
        expr: sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="seedlog"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time on garbage collection"
          description: "Give it more memory: KAFKA_HEAP_OPTS=-Xmx4g."
      - alert: SeedlogBudgetNearlyUsed
        expr: kafka_server_budget_used{resource!~"remote-.*"} / kafka_server_budget_max > 0.7
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of the budget {{ $labels.resource }}"
          description: "specs/reference/budgets.md names the setting of each budget."
      - alert: SeedlogBudgetRejects
        expr: increase(kafka_server_budget_rejections[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects requests or connections that exceed the budget {{ $labels.resource }}"
      - alert: SeedlogRequestsWaitForTurns
        expr: min_over_time(kafka_server_budget_waiting{resource="turn-work"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has had more batches to decompress than it can for five minutes"
          description: "Look for batches with extreme compression ratios, and for topics that recompress them."
      - alert: SeedlogBalancerStalls
        expr: kafka_controller_balancer_stalls > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The balancer has been waiting for half an hour"
          description: "seedlog balance status names the partitions and the reasons."
      - alert: SeedlogObjectStoreUnusable
        expr: kafka_server_tieredstorage_storecheckfailing > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use its object store, and keeps all segments of tiered topics"
          description: "seedlog status has the reason: an outage, the key, or a store that does not match the metadata."
      - alert: SeedlogTieringFails
        expr: kafka_server_tieredstorage_failingpartitioncount > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions on {{ $labels.instance }} fail at the object store, and keep their segments"
          description: "seedlog status names missing records. The disk fills meanwhile (specs/guides/tiered-storage.md)."
      - alert: SeedlogUploadsFallBehind
        expr: min_over_time(kafka_server_brokertopicmetrics_remotecopylagsegments{topic!=""}[30m]) > 0 and delta(kafka_server_brokertopicmetrics_remotecopylagbytes[30m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uploads {{ $labels.topic }} more slowly than it is written"
          description: "Look at the store, at remote.log.manager.copy.max.bytes.per.second, and for a hanging transaction."

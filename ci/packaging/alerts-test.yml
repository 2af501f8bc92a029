# Unit tests for the alert rules, in the format of `promtool test rules`. Loading the rules also checks their syntax.
rule_files: [../../net-real/cli/src/main/dist/monitoring/prometheus-alerts.yml]
tests:
  - name: a cluster is healthy for ten minutes, and then has five problems
    interval: 1m
    input_series:
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{instance="a"}', values: 1x20}
      - {series: 'kafka_controller_kafkacontroller_fencedbrokercount{instance="a"}', values: 0x9 1x10}
      - {series: 'kafka_controller_kafkacontroller_disconnectedpeercount{instance="a",broker="2"}', values: 0x9 2x10}
      - {series: 'kafka_server_certificate_renewaldue{instance="a"}', values: 0x9 1x10}
      - {series: 'kafka_server_certificate_remainingseconds{instance="a"}', values: 600-60x20}
      - {series: 'kafka_server_kafkaserver_memoryheadroombytes{instance="a"}', values: 1000x9 -1000x10}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples: []
      - expr: count without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="SeedlogBrokerFenced"}', value: 1}
          - {labels: '{alertname="SeedlogBrokerUnreachable",broker="2"}', value: 1}
          - {labels: '{alertname="SeedlogCertificateExpiring",instance="a"}', value: 1}
          - {labels: '{alertname="SeedlogCertificateExpired",instance="a"}', value: 1}
          - {labels: '{alertname="SeedlogHeapExceedsMemory",instance="a"}', value: 1}

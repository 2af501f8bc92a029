global:
  scrape_interval: 5s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: seedlog
    static_configs:
      - targets: ["node1:9404", "node2:9404", "node3:9404"]

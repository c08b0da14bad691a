# Scrapes the three nodes that `holdfast up` starts in this directory.
# A cluster with access control also needs a token with the role reader over the store:
#   authorization: {credentials_file: prometheus.token}
global:
  scrape_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: holdfast
    scheme: https
    tls_config:
      ca_file: holdfast-data/certs/ca.crt
      cert_file: holdfast-data/certs/operator.crt
      key_file: holdfast-data/certs/operator.key
    static_configs:
      - targets: ['127.0.0.1:7221', '127.0.0.1:7222', '127.0.0.1:7223']

# The configuration of this node. Check it with 'holdfast config check --config /etc/holdfast/node.yaml' and start the node with
# 'systemctl enable --now holdfast'. All settings: docs/reference/configuration.md.
# 'systemctl reload holdfast' applies changed secondaries, private zones, internal networks and proxies.
cluster: main
node: n1
data: /var/lib/holdfast/data

# For the first start of a new cluster only: a node that lost its data must not start empty.
initialise: true

members:
  - {id: n1, raft: "127.0.0.1:7101", grpc: "127.0.0.1:7201", dns: "127.0.0.1:53", http: "127.0.0.1:7221"}

# For more than one machine: other addresses, all members, and certificates (docs/tasks/security.md).
# tls: {certificate: /etc/holdfast/certs/n1.crt, key: /etc/holdfast/certs/n1.key, ca: /etc/holdfast/certs/ca.crt}

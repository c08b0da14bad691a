# The settings that the nodes of compose.yaml share. compose.sh adds each node's id. All settings: docs/reference/configuration.md
cluster: main
data: /data/store
secret_file: /data/certs/cluster.secret
tls: {certificate: /data/certs/tls.crt, key: /data/certs/tls.key, ca: /data/certs/ca.crt}
listen: {raft: "0.0.0.0:7101", grpc: "0.0.0.0:7201", dns: "0.0.0.0:5300", http: "0.0.0.0:7301"}
members:
  - {id: n1, raft: "holdfast-n1:7101", grpc: "holdfast-n1:7201", dns: "holdfast-n1:5300", http: "holdfast-n1:7301"}
  - {id: n2, raft: "holdfast-n2:7101", grpc: "holdfast-n2:7201", dns: "holdfast-n2:5300", http: "holdfast-n2:7301"}
  - {id: n3, raft: "holdfast-n3:7101", grpc: "holdfast-n3:7201", dns: "holdfast-n3:5300", http: "holdfast-n3:7301"}
# All nodes share one machine, and a busy moment of that machine should not cause an election.
replication: {election_timeout_min: 1500ms, election_timeout_max: 3s}

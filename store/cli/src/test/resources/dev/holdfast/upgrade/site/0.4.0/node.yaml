cluster: site
node: n1
data: data
initialise: true
secret_file: cluster.secret
members:
  - id: n1
    raft: 127.0.0.1:@raft@
    grpc: 127.0.0.1:@grpc@
    dns: 127.0.0.1:@dns@
    http: 127.0.0.1:@http@
    allow_non_loopback: true
listen:
  raft: ['127.0.0.1:@raft@']
  grpc: ['127.0.0.1:@grpc@']
  dns: ['127.0.0.1:@dns@']
  http: ['127.0.0.1:@http@']
tls:
  ca: certs/ca.crt
  certificate: certs/n1.crt
  key: certs/n1.key
replication:
  election_timeout_min: 1s
  election_timeout_max: 8s
  snapshot_changes: 100
  log_kept: 1MiB
  log_segment: 1MiB
  free_space_min: 16MiB
  free_space_alarm: 32MiB
  state_quota: 64MiB
limits:
  calls: 500
  calls_per_connection: 128
  connections: 1000
  rate_per_caller: 5000
  request_octets: 16MiB
  streams: 1000
  watch_entries: 50000
  watch_revisions: 5000
backup:
  max_age: 2d
journal:
  max_age: 30d
  max_size: 64MiB
traffic:
  lists: false
dnstap:
  file: queries.dnstap
  max_size: 16MiB
  one_in: 10
trace:
  file: commands.trace
  max_octets: 16MiB
tracing:
  endpoint: http://127.0.1.1:@rpc@
  one_in: 1000
log:
  format: json
  level: warn
  levels: [dev.holdfast=info]
# This section comes last, so that later releases can append their keys to it.
dns:
  max_age: 1h
  start_wait: 60s
  threads: 2
  tls: 127.0.0.1:@dot@
  places: places.mmdb
  connections: 400
  connections_per_client: 200
  idle_timeout: 2m
  rate_limit: 100000
  rate_limit_slip: 1
  cookie_secret_file: cookie.secret
  private_zones:
    - corp.example.=127.0.10.0/24 10.0.0.0/8
    # The store has no such zone. Its names are records of example.
    - staff.example.=127.0.10.0/24
  proxies: [127.0.30.1/32]
  transfer_to: [127.0.10.0/24, 'example.=127.0.20.0/24', 'catalog.example.=127.0.20.0/24']
  notify: ['legacy.example.=127.0.0.1:@bind@ key secondary']
  catalog: catalog.example.
  local_updates: true
  resolver: 127.0.0.1:@bind@

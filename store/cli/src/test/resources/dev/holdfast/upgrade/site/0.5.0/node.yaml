  identity: auto
  version: not disclosed
  internal_networks: [127.0.10.0/24, 10.0.0.0/8]

# Three nodes, a planner and two enactors on one machine, with mTLS and access control. docs/tasks/containers.md has the steps.
#
#   podman-compose up -d
#
# The file needs compose.sh and the directories config and plans beside it. HOLDFAST_IMAGE names another image than holdfast:latest.
name: holdfast

x-container: &container
  image: ${HOLDFAST_IMAGE:-holdfast:latest}
  entrypoint: [bash, /compose.sh]
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  mem_limit: 512m

x-client: &client
  <<: *container
  depends_on: {setup: {condition: service_completed_successfully}}
  environment:
    HOLDFAST_SERVERS: holdfast-n1:7201,holdfast-n2:7201,holdfast-n3:7201
    HOLDFAST_CA_FILE: /data/certs/ca.crt
    HOLDFAST_CERT_FILE: /data/certs/tls.crt
    HOLDFAST_KEY_FILE: /data/certs/tls.key

# The nodes mount the directory of their settings. A mount of the file alone would keep showing the old file after an editor has replaced it.
x-node: &node
  <<: *container
  depends_on: {setup: {condition: service_completed_successfully}}
  mem_limit: 1g
  healthcheck:
    test: holdfast probe 127.0.0.1:7301 --ca /data/certs/ca.crt
    interval: 15s
    timeout: 30s
    start_period: 2m

services:
  # Creates the certificates at the first start, gives each container its own key, and exits.
  setup:
    <<: *container
    container_name: holdfast-setup
    command: [setup]
    restart: "no"
    volumes:
      - ./compose.sh:/compose.sh:ro,z
      - ca:/data
      - n1:/volumes/n1
      - n2:/volumes/n2
      - n3:/volumes/n3
      - planner:/volumes/planner
      - enactor:/volumes/enactor
      - admin:/volumes/admin

  n1:
    <<: *node
    container_name: holdfast-n1
    command: [node, n1]
    volumes: ["./compose.sh:/compose.sh:ro,z", "./config:/etc/holdfast:ro,z", "n1:/data"]
    ports: ["127.0.0.1:7201:7201", "127.0.0.1:7211:5300/udp", "127.0.0.1:7211:5300/tcp", "127.0.0.1:7221:7301"]

  n2:
    <<: *node
    container_name: holdfast-n2
    command: [node, n2]
    volumes: ["./compose.sh:/compose.sh:ro,z", "./config:/etc/holdfast:ro,z", "n2:/data"]
    ports: ["127.0.0.1:7202:7201", "127.0.0.1:7212:5300/udp", "127.0.0.1:7212:5300/tcp", "127.0.0.1:7222:7301"]

  n3:
    <<: *node
    container_name: holdfast-n3
    command: [node, n3]
    volumes: ["./compose.sh:/compose.sh:ro,z", "./config:/etc/holdfast:ro,z", "n3:/data"]
    ports: ["127.0.0.1:7203:7201", "127.0.0.1:7213:5300/udp", "127.0.0.1:7213:5300/tcp", "127.0.0.1:7223:7301"]

  # Grants the roles and creates the example zone at the first start. Then it stays, for: podman exec holdfast-admin holdfast ...
  admin:
    <<: *client
    container_name: holdfast-admin
    command: [admin]
    volumes: ["./compose.sh:/compose.sh:ro,z", "admin:/data"]
    healthcheck: {test: test -e /data/prepared, interval: 5s, start_period: 5m}

  # List the networks of your backends. A backend outside of them is not checked, and so does not fail over.
  planner:
    <<: *client
    container_name: holdfast-planner
    command: [agent, planner, /plans, --name, planner, --source, plans, --check-networks, "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"]
    volumes: ["./compose.sh:/compose.sh:ro,z", "./plans:/plans:ro,z", "planner:/data"]

  enactor-1: &enactor
    <<: *client
    container_name: holdfast-enactor-1
    command: [agent, enactor]
    volumes: ["./compose.sh:/compose.sh:ro,z", "enactor:/data"]

  enactor-2:
    <<: *enactor
    container_name: holdfast-enactor-2

# With fixed names, every Compose program finds the same data, wherever this file is.
volumes:
  ca: {name: holdfast-ca}
  n1: {name: holdfast-n1}
  n2: {name: holdfast-n2}
  n3: {name: holdfast-n3}
  planner: {name: holdfast-planner}
  enactor: {name: holdfast-enactor}
  admin: {name: holdfast-admin}

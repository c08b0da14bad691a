#!/bin/bash
# The entry point of the containers of compose.yaml. Each container has a volume of its own at /data.
#   setup          creates the certificates at the first start, and renews them at later ones
#   node ID        runs a node
#   admin          prepares a new cluster, and then waits for commands
#   agent ARG...   runs a planner or an enactor
# Every step may be interrupted and repeated.
set -euo pipefail
umask 077
nodes=(n1 n2 n3)
clients=(admin planner enactor)

fail() { echo "$*" >&2; exit 2; }

# Others may read the file at any moment, so it appears whole.
deliver() { # a file, and its copy
  cp "$1" "$2.new"
  mv "$2.new" "$2"
}

# Only here is a node allowed to start empty. If it were again after the loss of its volume, it could vote twice in an election.
create() {
  local name
  for name in "${nodes[@]}" "${clients[@]}"; do
    [ ! -e "/volumes/$name/certs/ca.crt" ] ||
      fail "The volume holdfast-$name belongs to a cluster whose CA is not in the volume holdfast-ca. Restore that volume, or delete all volumes to start anew."
  done
  rm -rf certs.new
  holdfast certs init --cluster main --directory certs.new
  head -c 32 /dev/urandom | od -An -v -tx1 | tr -d ' \n' >certs.new/cluster.secret
  for name in "${nodes[@]}"; do
    holdfast certs node "$name" --host "holdfast-$name,localhost,127.0.0.1" --directory certs.new
    touch "/volumes/$name/first-start"
  done
  for name in "${clients[@]}"; do holdfast certs client "$name" --directory certs.new; done
  sync -f .
  mv certs.new certs
}

# Certificates are valid for a year. The containers load new ones without a restart.
renew() { # 'node' or 'client', and the names
  local name
  for name in "${@:2}"; do
    [ -z "$(find "certs/$name.crt" -mtime +30)" ] || holdfast certs "$1" "$name" --renew
  done
}

setup() {
  local name
  [ -d certs ] || create
  renew node "${nodes[@]}"
  renew client "${clients[@]}"
  for name in "${nodes[@]}" "${clients[@]}"; do
    mkdir -p "/volumes/$name/certs"
    [[ " ${nodes[*]} " != *" $name "* ]] || deliver certs/cluster.secret "/volumes/$name/certs/cluster.secret"
    deliver "certs/$name.key" "/volumes/$name/certs/tls.key"
    deliver "certs/$name.crt" "/volumes/$name/certs/tls.crt"
    deliver certs/ca.crt "/volumes/$name/certs/ca.crt"
  done
  echo "Every container has its certificate."
}

# podman-compose 1.0 starts a container without waiting for its dependencies. 'setup' delivers ca.crt last.
await_setup() {
  [ -e certs/ca.crt ] || echo "Waiting for the certificates from the container holdfast-setup."
  until [ -e certs/ca.crt ]; do sleep 1; done
}

end_first_start() {
  until holdfast probe 127.0.0.1:7301 --ca certs/ca.crt &>/dev/null; do sleep 5; done
  rm first-start
}

node() {
  local initialise=false
  await_setup
  if [ -e first-start ]; then
    initialise=true
    end_first_start &
  fi
  exec holdfast node --config /etc/holdfast/node.yaml --set "node=$1" --set "initialise=$initialise"
}

prepare() {
  local name
  for name in "${clients[@]}"; do holdfast access grant "$name" "$name" --store --reason 'first start' --timeout 5m; done
  holdfast access enable --reason 'first start' --timeout 5m
  holdfast zone export eu.example. --timeout 5m &>/dev/null || holdfast zone create eu.example. --name-server ns1.example.net. --timeout 5m
  touch prepared
}

admin() {
  await_setup
  [ -e prepared ] || prepare
  echo "The cluster is prepared."
  sleep infinity &
  wait
}

agent() {
  await_setup
  exec holdfast "$@"
}

# The first process of a container ignores the signals for which it has no handler.
trap 'exit 143' TERM
case ${1:-}/$# in
  setup/1 | node/2 | admin/1 | agent/*) "$@" ;;
  *) fail "$(sed -n '2,6s/^# //p' "$0")" ;;
esac

#!/usr/bin/env bash
# Runs Holdfast in the current namespace of kubectl. docs/tasks/kubernetes.md explains the steps.
#   create IMAGE      starts a new cluster, and writes its certificates into ./certs
#   plans DIR      gives the planners these plan files
#   restart [IMAGE]   applies the manifests, and restarts the nodes one after the other
#   replace OLD NEW   replaces a node, for example one that has lost its volume
#   force ID [IMAGE]  restarts one node with the manifests, even if it must not stop
#   renew             renews the certificates of all nodes and clients
# If a command is interrupted, run it again. WAIT_SECONDS limits each wait; the default is 600.
set -euo pipefail
manifests=$(dirname -- "$0")
callers=(admin planner enactor budget backup)
wait_seconds=${WAIT_SECONDS:-600}

fail() { echo "$*" >&2; exit 2; }
admin() { kubectl exec deployment/holdfast-admin -- holdfast "$@" --timeout 5m; }
may_stop() { kubectl exec deployment/holdfast-admin -- holdfast cluster may-stop "$@" --timeout 30s; }
store() { kubectl create "$@" --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts -f -; }
nodes() { kubectl get statefulset -l app=holdfast,role=node -o 'jsonpath={range .items[*]}{.metadata.labels.node}{"\n"}{end}'; }
image() { kubectl get deployment holdfast-enactor -o 'jsonpath={.spec.template.spec.containers[0].image}'; }
manifest() { sed "s|__IMAGE__|$image|; s|__ID__|${2:-}|g" "$manifests/$1"; }

retry() {
  local end=$((SECONDS + wait_seconds))
  until "$@"; do
    [ $SECONDS -lt $end ] || return 1
    sleep 2
  done
}

await_pod() { # the node's id, and another condition than readiness
  kubectl wait "pod/holdfast-$1-0" --for=create --timeout="${wait_seconds}s" &&
    kubectl wait "pod/holdfast-$1-0" --for="${2:-condition=Ready}" --timeout="${wait_seconds}s"
}

# Certificates from the directory of another cluster would lock everybody out.
need_own_certs() {
  local stored
  [ -e certs/ca.key ] || fail "Run this in the directory that has certs/ca.key."
  stored=$(kubectl get secret holdfast-admin -o 'jsonpath={.data.tls\.key}')
  [ "$stored" = "$(openssl base64 -A -in certs/admin.key)" ] || fail "certs/admin.key is not the key in this namespace. Run this in the directory of this cluster."
}

store_key() { # its owner, and further files
  store secret generic "holdfast-$1" --from-file=certs/ca.crt --from-file="tls.crt=certs/$1.crt" --from-file="tls.key=certs/$1.key" "${@:2}"
}

add_callers() {
  local name
  for name; do
    [ -e "certs/$name.crt" ] || holdfast certs client "$name"
    store_key "$name"
  done
}

# The role 'backup' is refused until the cluster has switched to its newest format, a moment after the last node has started.
grant_roles() {
  local name
  for name; do retry admin access grant "$name" "${name/budget/reader}" --store --reason 'first start'; done
}

store_members() {
  local place=0 id
  for id; do
    printf "HOLDFAST_MEMBERS_${place}_%s\n" "ID=$id" "RAFT=holdfast-$id:7101" "GRPC=holdfast-$id:7201" "DNS=holdfast-$id:5300" "HTTP=holdfast-$id:7301"
    place=$((place + 1))
  done | store configmap holdfast-members --from-env-file=/dev/stdin
}

# Only a node that has never had a secret may start empty. Any other one could vote twice in an election.
add_node() { # its id, and the setting for its first start
  local known
  known=$(kubectl get secret "holdfast-$1" --ignore-not-found -o name)
  [ -n "$known" ] || store configmap "holdfast-$1-first-start" --from-literal="$2=true"
  [ -e "certs/$1.crt" ] || holdfast certs node "$1" --host "holdfast-$1,holdfast,localhost,127.0.0.1"
  store_key "$1" --from-file=certs/cluster.secret --from-file=certs/cookie.secret
  manifest kubernetes-node.yaml "$1" | kubectl apply -f -
}

end_first_start() {
  await_pod "$1"
  kubectl delete configmap "holdfast-$1-first-start" --ignore-not-found
}

create() {
  local image=$1 present name
  present=$(kubectl get configmap holdfast-plans --ignore-not-found -o name)
  [ -z "$present" ] || fail "This namespace has a cluster already. Use 'restart' or 'replace'."
  [ -e certs/ca.crt ] || holdfast certs init --cluster main
  [ -s certs/cluster.secret ] || (umask 077 && openssl rand -hex 32 >certs/cluster.secret)
  [ -s certs/cookie.secret ] || (umask 077 && openssl rand -hex 16 >certs/cookie.secret)
  add_callers "${callers[@]}"
  store_members n1 n2 n3
  manifest kubernetes.yaml | kubectl apply -f -
  for name in n1 n2 n3; do add_node $name HOLDFAST_INITIALISE; done
  for name in n1 n2 n3; do end_first_start $name; done
  kubectl wait deployment/holdfast-admin --for=condition=Available --timeout="${wait_seconds}s"
  grant_roles "${callers[@]}"
  admin access enable --reason 'first start'
  # The planners start once this exists.
  store configmap holdfast-plans
}

# The key of a ConfigMap cannot have a percent sign. Planners read two dots between digits as a slash too.
copy_as_keys() { # from a directory, to a directory
  local file key
  find "$1/" -mindepth 1 -maxdepth 1 -type f | while IFS= read -r file; do
    key=$(sed 's/\([0-9]\)%2[Ff]\([0-9]\)/\1..\2/g' <<<"${file##*/}")
    LC_ALL=C grep -qx '[-._a-zA-Z0-9]*' <<<"$key" || fail "A ConfigMap cannot hold $file. Use only ASCII letters, digits and - . _ in its name, and xn-- for Unicode."
    [ ! -e "$2/$key" ] || fail "$1 has two files that would be stored as $key. Remove one of them."
    cp "$file" "$2/$key"
  done
}

# Pods get a ConfigMap at different times. Its number lets the store refuse the files of a pod that is late.
plans() {
  local stored revision before number files
  holdfast plan check "$1"
  [ -z "$(find "$1" -mindepth 1 -maxdepth 1 ! -type f ! -name '.*')" ] || fail "$1 has directories or links, which a ConfigMap would leave out."
  keys=$(mktemp -d)
  trap 'rm -r "$keys"' EXIT
  copy_as_keys "$1" "$keys"
  files=(--from-file="$keys")
  stored=$(kubectl get configmap holdfast-plans -o 'jsonpath={.metadata.resourceVersion} {.data.holdfast\.version}')
  revision=${stored%% *} before=$((10#0$(tr -cd 0-9 <<<"${stored#* }")))
  if [ -e "$1/holdfast.version" ]; then
    number=$(tr -d '\r' <"$1/holdfast.version")
    [[ $number =~ ^[1-9][0-9]{0,17}$ ]] || fail "$1/holdfast.version must contain only a positive number of up to 18 digits."
    [ "$number" -ge "$before" ] || fail "$1/holdfast.version has $number, but the planners have $before already. To go back, give the old files a higher number."
  else
    # Unlike a counter, the time also rises if the ConfigMap was restored from a backup.
    number=$(date +%s)
    files+=(--from-literal="holdfast.version=$((number > before ? number : before + 1))")
  fi
  # With the revision, Kubernetes refuses the files if another run has stored its own meanwhile.
  kubectl create configmap holdfast-plans "${files[@]}" --dry-run=client -o yaml |
    kubectl patch --local -f - --type merge -p "{\"metadata\": {\"resourceVersion\": \"$revision\"}}" -o yaml |
    kubectl apply --server-side --force-conflicts -f -
}

give_up() {
  fail "$1 'kubectl logs' shows what is wrong with a node. Correct the settings or the image, and run this command again.
Do that soon, because any pod that restarts reads the settings that were just applied."
}

restart_node() {
  manifest kubernetes-node.yaml "$1" | kubectl apply -f -
  kubectl delete pod "holdfast-$1-0" --ignore-not-found
  await_pod "$1" || give_up "$1 does not answer DNS after its restart."
}

# Sets $next to the first of these nodes that may stop. While one node is faulty, only that node may, so a repair begins there.
choose_next() {
  for next; do
    if may_stop "$next"; then return; fi
  done
  return 1
}

restart() {
  local image left next budget
  image=${1:-$(image)}
  left=$(nodes)
  # A cluster of release 0.3.0 lacks the principals 'budget' and 'backup', and its image lacks their commands.
  budget=$(kubectl get deployment holdfast-budget --ignore-not-found -o name)
  if [ -z "$budget" ]; then
    [ $# -eq 1 ] || fail "This cluster was created by an earlier release. Give the image of this release to upgrade it."
    need_own_certs
    add_callers budget backup
  fi
  manifest kubernetes.yaml | kubectl apply -l 'stage in (settings, commands)' -f -
  kubectl rollout status deployment/holdfast-admin --timeout="${wait_seconds}s" || give_up "holdfast-admin does not start with the image $image."
  while [ -n "$left" ]; do
    # shellcheck disable=SC2086 # one word for each id
    retry choose_next $left || give_up "None of these nodes may stop: $(xargs <<<"$left")."
    restart_node "$next"
    left=$(sed "/^$next\$/d" <<<"$left")
  done
  may_stop --wait "${wait_seconds}s" || give_up "The cluster has not recovered from the restart of $next."
  [ -n "$budget" ] || grant_roles budget backup
  # Planners must not be newer than the nodes.
  manifest kubernetes.yaml | kubectl apply -f -
}

force() {
  local image all
  all=$(nodes)
  grep -qxF -- "$1" <<<"$all" || fail "$1 must be one of the nodes: $(xargs <<<"$all")"
  image=${2:-$(kubectl get statefulset "holdfast-$1" -o 'jsonpath={.spec.template.spec.containers[0].image}')}
  manifest kubernetes.yaml | kubectl apply -l stage=settings -f -
  restart_node "$1"
}

# This calls no node, so it also works after the certificates have expired.
renew() {
  local all name
  need_own_certs
  all=$(nodes)
  for name in $all; do holdfast certs node "$name" --renew; done
  for name in "${callers[@]}"; do holdfast certs client "$name" --renew; done
  for name in $all "${callers[@]}"; do
    kubectl patch secret "holdfast-$name" -p "{\"data\": {\"tls.crt\": \"$(openssl base64 -A -in "certs/$name.crt")\"}}"
  done
}

replace() {
  local image old=$1 new=$2 others
  [[ $new =~ ^n[0-9]+$ && $new != "$old" ]] || fail "The new id must be n with a number that no node has had, such as n4."
  need_own_certs
  image=$(image) others=$(nodes | grep -vxF -e "$old" -e "$new")
  [ "$(wc -l <<<"$others")" -eq 2 ] || fail "$old must be one of the nodes, and $new must be none: $(nodes | xargs)"
  for id in $others; do await_pod "$id"; done
  # The old pod goes first, because it takes the place of the new one in its zone.
  kubectl delete statefulset,service -l "app=holdfast,node=$old"
  # shellcheck disable=SC2086 # one word for each id
  store_members $others "$new"
  add_node "$new" HOLDFAST_JOIN
  # It becomes ready only as a member.
  await_pod "$new" 'jsonpath={.status.containerStatuses[0].started}=true'
  admin cluster replace "$old" "$new" --raft "holdfast-$new:7101" --grpc "holdfast-$new:7201" --dns "holdfast-$new:5300" --http "holdfast-$new:7301"
  end_first_start "$new"
  echo "To free the old volume: kubectl delete pvc data-holdfast-$old-0"
}

[[ $wait_seconds =~ ^(0|[1-9][0-9]*)$ ]] || fail "WAIT_SECONDS must be a number of seconds, not '$wait_seconds'."
case ${1:-}/$# in
  create/2 | plans/2 | restart/[12] | replace/3 | force/[23] | renew/1) "$@" ;;
  *) fail "$(sed -n '2,9s/^# //p' "$0")" ;;
esac

#!/usr/bin/env bash
# Runs Holdfast in the current namespace of kubectl. docs/tasks/kubernetes.md explains the steps.
#   create IMAGE      starts a new cluster, and writes its certificates into ./certs
#   plans FOLDER      gives the planners these plan files
#   restart [IMAGE]   applies the manifests, and restarts the nodes one after the other
#   replace OLD NEW   replaces a node, for example one that has lost its volume
# If a command is interrupted, run it again.
set -euo pipefail
manifests=$(dirname -- "$0")

fail() { echo "$*" >&2; exit 2; }
admin() { kubectl exec deployment/holdfast-admin -- holdfast "$@" --timeout 5m; }
store() { kubectl create "$@" --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts -f -; }
nodes() { kubectl get statefulset -l app=holdfast,role=node -o 'jsonpath={range .items[*]}{.metadata.labels.node}{"\n"}{end}'; }
image() { kubectl get deployment holdfast-admin -o 'jsonpath={.spec.template.spec.containers[0].image}'; }
manifest() { sed "s|__IMAGE__|$image|; s|__ID__|${2:-}|g" "$manifests/$1"; }

await_pod() { # the node's id, and another condition than readiness
  kubectl wait "pod/holdfast-$1-0" --for=create --timeout=10m
  kubectl wait "pod/holdfast-$1-0" --for="${2:-condition=Ready}" --timeout=10m
}

store_key() { # its owner, and further files
  store secret generic "holdfast-$1" --from-file=certs/ca.crt --from-file="tls.crt=certs/$1.crt" --from-file="tls.key=certs/$1.key" "${@:2}"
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
  for name in admin planner enactor; do
    [ -e certs/$name.crt ] || holdfast certs client $name
    store_key $name
  done
  store_members n1 n2 n3
  manifest kubernetes.yaml | kubectl apply -f -
  for name in n1 n2 n3; do add_node $name HOLDFAST_INITIALISE; done
  for name in n1 n2 n3; do end_first_start $name; done
  kubectl wait deployment/holdfast-admin --for=condition=Available --timeout=10m
  for name in admin planner enactor; do admin access grant $name $name --store --reason 'first start'; done
  admin access enable --reason 'first start'
  # The planners start once this exists.
  store configmap holdfast-plans
}

# Pods get a ConfigMap at different times. Its number lets the store refuse the files of a pod that is late.
plans() {
  local stored revision before number files=(--from-file="$1")
  holdfast plan check "$1"
  [ -z "$(find "$1" -mindepth 1 -maxdepth 1 ! -type f ! -name '.*')" ] || fail "$1 has folders or links, which a ConfigMap would leave out."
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

restart() {
  local image all id other
  image=${1:-$(image)} all=$(nodes)
  manifest kubernetes.yaml | kubectl apply -l stage=settings -f -
  for id in $all; do
    for other in $all; do [ "$other" = "$id" ] || await_pod "$other"; done
    # A read needs a leader, which the probe of a pod does not.
    admin zone list >/dev/null
    manifest kubernetes-node.yaml "$id" | kubectl apply -f -
    kubectl delete pod "holdfast-$id-0"
    await_pod "$id"
  done
  # Planners must not be newer than the nodes.
  manifest kubernetes.yaml | kubectl apply -f -
}

replace() {
  local image old=$1 new=$2 others
  [[ $new =~ ^n[0-9]+$ && $new != "$old" ]] || fail "The new id must be n with a number that no node has had, such as n4."
  [ -e certs/ca.key ] || fail "Run this in the folder that has certs/ca.key."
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

case ${1:-}/$# in
  create/2 | plans/2 | restart/[12] | replace/3) "$@" ;;
  *) fail "$(sed -n '2,7s/^# //p' "$0")" ;;
esac

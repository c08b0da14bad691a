#!/bin/sh
# Builds the container image with podman, and names it holdfast:VERSION and holdfast:latest.
# usage: make-image.sh DISTRIBUTION VERSION [OUTPUT]
# DISTRIBUTION is the directory of a distribution with its own Java. OUTPUT is a file that receives the image as an OCI archive.
# HOLDFAST_BASE_IMAGE replaces the base that the Containerfile names.
set -eu

fail() { echo "$*" >&2; exit 2; }

[ $# -eq 2 ] || [ $# -eq 3 ] || fail "$(sed -n '2,5s/^# //p' "$0")"
[ -x "$1/bin/holdfast" ] && [ -x "$1/java/bin/java" ] ||
  fail "$1 is not a distribution with its own Java. In a clone, './mvnw package -DskipTests -Parchive' makes one in store/cli/target/with-java."
command -v podman >/dev/null || fail "This needs podman."

podman build --layers=false --file "$(dirname -- "$0")/Containerfile" --tag "holdfast:$2" --tag holdfast:latest \
  ${HOLDFAST_BASE_IMAGE:+--build-arg "BASE=$HOLDFAST_BASE_IMAGE"} \
  --label org.opencontainers.image.title=Holdfast --label "org.opencontainers.image.version=$2" "$1"
[ $# -eq 2 ] || podman save --format oci-archive --output "$3" "holdfast:$2"

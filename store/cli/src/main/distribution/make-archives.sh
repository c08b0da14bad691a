#!/bin/sh
# Packs both distributions, without and with Java, each into an archive that unpacks into one directory: make-archives.sh ROOT TARGET VERSION
# ROOT is the source tree, from which the archives get the manual.
set -eu
"$(dirname -- "$0")/copy-manual.sh" "$1" "$2/manual"
cd "$2"
name=holdfast-$3
# The distributions have these already.
rm manual/LICENSE manual/THIRD-PARTY-NOTICES.md

pack() { # directory, archive, options of tar
  directory=$1 archive=$2
  shift 2
  # The AOT cache is valid for jars of exactly these times, which tar keeps.
  tar --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX --transform "s,^\($directory\|manual\),$name," "$@" -czf "$archive" "$directory" manual
}
pack holdfast "$name.tar.gz" --exclude=holdfast/cache
pack with-java "$name-linux-$(uname -m).tar.gz"

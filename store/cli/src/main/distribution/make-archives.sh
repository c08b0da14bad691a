#!/bin/sh
# Packs both distributions, without and with Java, each into an archive that unpacks into one directory: make-archives.sh TARGET VERSION
set -eu
cd "$1"
name=holdfast-$2

pack() { # directory, archive, options of tar
  directory=$1 archive=$2
  shift 2
  # The AOT cache is valid for jars of exactly these times, which tar keeps.
  tar --owner=0 --group=0 --numeric-owner --transform "s|^$directory|$name|" "$@" -czf "$archive" "$directory"
}
pack holdfast "$name.tar.gz" --exclude=holdfast/cache
pack with-java "$name-linux-$(uname -m).tar.gz"

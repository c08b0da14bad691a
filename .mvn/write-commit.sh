#!/bin/sh
# Writes the commit of this source tree to a file, from which `holdfast --version` reads it: write-commit.sh FILE
set -eu
root=$(dirname -- "$0")/..

# Without its own .git, an unpacked archive would get the commit of a repository around it.
commit=unknown
if [ -e "$root/.git" ]; then
  commit=$(git -C "$root" describe --always --dirty --abbrev=8 --exclude='*') || commit=unknown
fi
# A file that is written again would make Maven pack the jar again.
if [ ! -f "$1" ] || [ "$(cat "$1")" != "$commit" ]; then
  echo "$commit" >"$1"
fi

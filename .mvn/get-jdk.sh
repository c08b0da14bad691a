#!/bin/sh
# Prints the home of a JDK that can build Holdfast. If find-jdk.sh finds none, this fetches the one of jdk.properties into the user's cache.
#
#   HOLDFAST_JDK_MIRROR   the URL of a directory that has Adoptium's archives under their own names
#   HOLDFAST_NO_DOWNLOAD  forbids the download if it is not empty
set -u
here=$(dirname -- "$0")
sh "$here/find-jdk.sh" 2>/dev/null && exit
[ -z "${HOLDFAST_NO_DOWNLOAD:-}" ] || exec sh "$here/find-jdk.sh"

# find-jdk.sh says how to install a JDK by hand.
give_up() {
  echo "No JDK was fetched: $1." >&2
  sh "$here/find-jdk.sh"
  exit
}

pinned() { sed -n "s/^$1=//p" "$here/jdk.properties"; }
has() { command -v "$1" >/dev/null; }

download() { # URL, file
  if has curl; then
    curl --fail --location --progress-bar --connect-timeout 20 --speed-limit 1 --speed-time 60 --output "$2" "$1"
  elif has wget; then
    wget --quiet --show-progress --progress=bar:force --timeout 60 --tries 1 --output-document "$2" "$1"
  else
    give_up 'this machine has neither curl nor wget'
  fi
}

sha256() { if has sha256sum; then sha256sum; else shasum -a 256; fi; }

machine="$(uname -s) $(uname -m)"
case $machine in
  'Linux x86_64') platform=x64_linux inner= ;;
  'Linux aarch64') platform=aarch64_linux inner= ;;
  'Darwin x86_64') platform=x64_mac inner=/Contents/Home ;;
  'Darwin arm64') platform=aarch64_mac inner=/Contents/Home ;;
  *) give_up "no archive is pinned for $machine" ;;
esac

version=$(pinned version) build=$(pinned build)
feature=${version%%.*}
mirror=${HOLDFAST_JDK_MIRROR:-https://github.com/adoptium/temurin$feature-binaries/releases/download/jdk-$version%2B$build}
url=${mirror%/}/OpenJDK${feature}U-jdk_${platform}_hotspot_${version}_$build.tar.gz
cache=${XDG_CACHE_HOME:-${HOME:-/nonexistent}/.cache}/holdfast
name=temurin-$version-$platform

mkdir -p "$cache" && work=$(mktemp -d "$cache/fetching-XXXXXX") || give_up "$cache is not writable; XDG_CACHE_HOME names another place"
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM

echo "fetching Temurin $version (about 140 MB) into $cache" >&2
download "$url" "$work/archive" >&2 || give_up "the download of $url failed"
sum=$(sha256 <"$work/archive")
[ "${sum%% *}" = "$(pinned $platform)" ] || give_up "the SHA-256 of $url is ${sum%% *}, but must be $(pinned $platform)"
mkdir "$work/$name"
tar -xzof "$work/archive" -C "$work/$name" --strip-components 1 || give_up "the archive could not be unpacked in $cache"
"$work/$name$inner/bin/java" -version >/dev/null 2>&1 || give_up "the java of $url does not run on this machine"

# The JDK appears in one step. If another build was quicker, the move fails and that build's copy is used.
mv "$work/$name" "$cache/" 2>/dev/null
sh "$here/find-jdk.sh" 2>/dev/null || give_up "$cache/$name is damaged; delete it"

#!/bin/sh
# Replaces a directory by a copy of the README and the manual: copy-manual.sh ROOT DIRECTORY
set -eu
rm -rf "$2"
exec "$(sh "$1/.mvn/find-jdk.sh")/bin/java" -XX:TieredStopAtLevel=1 "$(dirname -- "$0")/CopyManual.java" "$1" "$2"

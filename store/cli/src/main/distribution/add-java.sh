#!/bin/sh
# Makes the distribution that needs no Java on the machine: add-java.sh ROOT TARGET LOAD
# ROOT is the source tree. TARGET/with-java becomes a copy of TARGET/holdfast with a runtime of the modules that Holdfast needs, and
# with the AOT cache for exactly this runtime. LOAD is the time for which the cache is trained, such as 60s.
set -eu
jdk=$(sh "$1/.mvn/find-jdk.sh" jlink)
copy=$2/with-java
sources=$(dirname -- "$0")

rm -rf "$copy"
cp -Rp "$2/holdfast" "$copy"
rm -rf "$copy/cache"
"$jdk/bin/java" "$sources/TrimJars.java" "$copy/lib" "$copy/lib/verification/z3"

# What jdeps finds, and what is loaded by name: DNS, zip files, tools to look into a running node. Libraries mention java.desktop
# only for beans and pictures, which Holdfast has none of.
"$jdk/bin/jlink" --output "$copy/java" --compress zip-9 --strip-debug --no-header-files --no-man-pages --add-modules \
java.instrument,java.management,java.naming,java.net.http,java.rmi,java.sql,\
jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs
# Debuggers alone read the symbols of the JVM, a sixth of its size.
if command -v strip >/dev/null; then strip "$copy/java/lib/server/libjvm.so"; fi

# Under load, so that a node knows from its start what is worth compiling.
"$copy/bin/holdfast" warm-up --load "$3"
# The caches of nodes and of commands serve all programs. The cache of all classes would nearly double their size.
rm "$copy/cache/holdfast.aot" "$copy/cache/holdfast.aot.jars"

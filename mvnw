#!/bin/sh
# Runs the pinned Maven on a JDK 25 that this script finds or fetches by itself. The arguments are those of mvn.
# MVNW_REPOURL names a mirror of Maven Central to fetch Maven from.
set -u
root=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P) || exit 1

JAVA_HOME=$(sh "$root/.mvn/get-jdk.sh") || exit 2
export JAVA_HOME

maven=$(. "$root/.mvn/get-maven.sh")
if [ -z "$maven" ]; then
  command -v mvn >/dev/null || exit 1
  echo "using the mvn on PATH instead" >&2
fi

# Maven's own libraries use native code and Unsafe; the first two options keep the JVM from warning about it at every start.
# The third halves the CPU time of a build: Maven ends before the optimising compiler has repaid its own time.
MAVEN_OPTS="--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}"
# The simplest collector takes the least CPU time, if the space for classes and compiled code does not fill up.
case "$MAVEN_OPTS ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
  *-XX:+Use*GC*) ;;
  *) MAVEN_OPTS="-XX:+UseSerialGC -XX:MaxTenuringThreshold=1 -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m $MAVEN_OPTS" ;;
esac
# Maven need not verify the bytecode of its plugins, and javac is faster with small objects in large pages.
MAVEN_OPTS="-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:+UseCompactObjectHeaders $MAVEN_OPTS"
if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then MAVEN_OPTS="-XX:+UseTransparentHugePages $MAVEN_OPTS"; fi
# Without a limit, Maven's heap fills with garbage that takes memory from the tests. Profiles such as lint may need more, and so may the
# builds of releases in the slower tests, which inherit these options.
case "$MAVEN_OPTS ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${MAVEN_ARGS:-} $*" in
  *' -Xm'* | *' -P'* | *' --activate-profiles'* | *' -Dtests.excluded='*) ;;
  *) MAVEN_OPTS="-Xms576m -Xmx576m $MAVEN_OPTS" ;;
esac
# The compiler uses one CPU, so two modules are compiled at a time.
MAVEN_ARGS=${MAVEN_ARGS---threads=2}
export MAVEN_OPTS MAVEN_ARGS

# With the extension in .mvn/scheduler, no module waits for the tests of another one. It is compiled for the pinned Maven, once for
# each version of its sources.
case " $* " in
  *' -Dmaven.test.skip=true '*) ;;
  *' test '* | *' package '* | *' verify '* | *' install '*)
    if [ -n "$maven" ]; then
      sources=$root/.mvn/scheduler
      scheduler=$maven-scheduler-$(cat "$sources"/*.java "$sources"/META-INF/sisu/* | cksum | cut -d ' ' -f 1)
      if [ ! -d "$scheduler" ]; then
        work=$(mktemp -d "$maven-building.XXXXXX") || exit 1
        "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 --release 25 -Xlint:all,-path,-classfile -Werror -proc:none -cp "$maven/lib/*" \
          -d "$work/${scheduler##*/}" "$sources"/*.java || { rm -rf "$work"; exit 1; }
        cp -R "$sources/META-INF" "$work/${scheduler##*/}"
        # One rename, so that another build finds all of it or nothing. That build may have been faster.
        mv "$work/${scheduler##*/}" "${scheduler%/*}" 2>/dev/null
        rm -rf "$work"
      fi
      set -- "-Dmaven.ext.class.path=$scheduler" --builder holdfast "$@"
    fi
    ;;
esac
exec "${maven:+$maven/bin/}mvn" "$@"

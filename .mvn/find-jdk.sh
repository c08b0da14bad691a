#!/bin/sh
# Prints the home of a JDK 25 or newer on this machine; shared by ./mvnw, ./holdfast and the distribution's bin/holdfast.
#
#   find-jdk.sh [tool]     tool: the program that must be in its bin directory, javac unless told otherwise
#
# JAVA_HOME comes first. Otherwise a JDK 25, with which Holdfast is tested, is taken before a newer one, even if that is the java on PATH:
# an upgrade of the system changes that java without anybody's choice. Among several of 25, or several newer ones, the java on PATH wins.
# Versions are read from each JDK's release file, for starting a JVM to ask it would cost more than all of this.
# HOLDFAST_JDKS_UNDER names a directory to look under in place of the machine's root, for images and tests.
set -u
wanted=25
tool=${1:-javac}
under=${HOLDFAST_JDKS_UNDER:-}

# Each command starts with this script, so it starts few processes: functions leave their result in a variable.

read_version() { # home: sets $version to its feature version, 0 if there is no usable JDK
  version=0
  if [ -x "$1/bin/java" ] && [ -x "$1/bin/$tool" ] && [ -r "$1/release" ]; then
    while IFS='=' read -r key value; do
      if [ "$key" = JAVA_VERSION ]; then
        version=${value#\"}
        version=${version%%[!0-9]*}
      fi
    done <"$1/release"
  fi
  version=${version:-0}
}

take_if_recent() { # home
  if [ -n "$1" ]; then
    read_version "$1"
    if [ "$version" -ge $wanted ]; then
      echo "$1"
      exit 0
    fi
  fi
}

consider() { # home: sets $oldest to it if it is recent enough and older than the last one
  read_version "$1"
  if [ "$version" -ge $wanted ] && { [ -z "$oldest" ] || [ "$version" -lt "$oldest_version" ]; }; then
    oldest=$1
    oldest_version=$version
  fi
}

HOME=${HOME:-/nonexistent}
take_if_recent "${JAVA_HOME:-}"
oldest=
java=$(command -v java) && java=$(readlink -f "$java" 2>/dev/null) && consider "${java%/bin/java}"
on_path=$oldest
if [ -n "$on_path" ] && [ "$oldest_version" -eq $wanted ]; then
  echo "$on_path"
  exit 0
fi

# Where packages, tools and get-jdk.sh put them.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/holdfast
for home in "$under"/usr/lib/jvm/* "$under"/usr/java/* "$under"/usr/local/lib/jvm/* \
  "$under"/opt/* "$under"/opt/java/* "$under"/opt/jdk/* \
  "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* "$HOME"/.asdf/installs/java/* \
  "$HOME"/.local/share/mise/installs/java/* "$HOME"/.local/share/jdks/* \
  "$under"/Library/Java/JavaVirtualMachines/*/Contents/Home \
  "$HOME"/Library/Java/JavaVirtualMachines/*/Contents/Home \
  "$under"/opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
  "$under"/usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
  "$cache"/temurin-* "$cache"/temurin-*/Contents/Home; do
  consider "$home"
done
if [ -r "$HOME/.m2/toolchains.xml" ]; then
  listed=$(sed -n 's:.*<jdkHome>[[:space:]]*\(.*[^[:space:]]\)[[:space:]]*</jdkHome>.*:\1:p' "$HOME/.m2/toolchains.xml")
  while IFS= read -r home; do
    consider "$home"
  done <<END
$listed
END
fi
if [ -n "$oldest" ]; then
  [ "$oldest_version" -eq $wanted ] || oldest=${on_path:-$oldest}
  echo "$oldest"
  exit 0
fi

install="install one: unpack the archive from https://adoptium.net/temurin/releases/?version=$wanted in /opt"
package=openjdk-$wanted-jdk-headless
if apt-cache show $package >/dev/null 2>&1; then install="install one: apt install $package"; fi
echo "Holdfast needs a JDK $wanted or newer and found none. Please $install, or set JAVA_HOME to it." >&2
exit 2

# shellcheck shell=sh
# Prints the home of the pinned Maven. If that is missing, Apache's Maven wrapper in .mvn/wrapper fetches and verifies it.
# ./mvnw reads this file in a subshell, because the wrapper finds its properties through $0, which must be the mvnw at the top.

archive=$(sed -n 's|^distributionUrl=.*/||p' "$root/.mvn/wrapper/maven-wrapper.properties")
export MAVEN_USER_HOME="${MAVEN_USER_HOME:-${HOME:-/tmp}/.m2}"
distributions=$MAVEN_USER_HOME/wrapper/dists

# The wrapper has a directory for each mirror, and marks it with a file.
exit_if_installed() {
  for mark in "$distributions/${archive%-bin.zip}"/*/mvnw.url; do
    if [ -f "$mark" ]; then echo "${mark%/*}"; exit 0; fi
  done
}

has() { command -v "$1" >/dev/null; }

give_up() { # cause
  proxies=$(env | sed -nE 's/^((https?|all)_proxy|(HTTPS|ALL)_PROXY)=.+/\1/p' | tr '\n' ' ')
  # Some messages of curl quote the proxy with its password.
  echo "Maven could not be fetched${proxies:+ with ${proxies% }}: $1" | sed "s|[^ ']*@||g" >&2
  exit 1
}

exit_if_installed

# The wrapper prefers wget to curl, and Java is its last resort. Only curl reads all variables for proxies, and Java reads none.
if has curl; then
  wget() { # the wrapper's call: [--quiet] URL -O FILE
    [ "$1" != --quiet ] || shift
    tunnel=$(curl -fsSL --connect-timeout 60 --write-out '%{http_connect}' --output "$3" "$1" 2>"$3.log") && return
    [ "$tunnel" != 407 ] || give_up "the proxy's user or password is missing or wrong (HTTP 407)"
    give_up "$1: $(cat "$3.log")"
  }
else
  export https_proxy="${https_proxy:-${HTTPS_PROXY:-${all_proxy:-${ALL_PROXY:-}}}}"
  export http_proxy="${http_proxy:-${all_proxy:-${ALL_PROXY:-}}}" no_proxy="${no_proxy:-${NO_PROXY:-}}"
  [ "$no_proxy" != '*' ] || https_proxy= http_proxy=
  has wget || [ -z "$https_proxy$http_proxy" ] || give_up 'a download through a proxy needs curl or wget'
fi

# Without unzip, the wrapper would fetch the tar archive, and refuse it for not having the checksum of the zip archive.
if ! has unzip; then
  unzip() { # the wrapper's call: [-q] FILE -d DIRECTORY
    [ "$1" != -q ] || shift
    (cd "$3" && "$JAVA_HOME/bin/jar" --extract --file "$1" && chmod +x "${archive%-bin.zip}/bin/mvn")
  }
fi

echo "fetching $archive" >&2
# Within one file system, the wrapper's last step is one rename, so that no build finds half a Maven.
mkdir -p "$distributions" || exit 1
export TMPDIR="$distributions"
set -- --version
# The status is tested in a command of its own, because `||` would turn off the wrapper's `set -e`.
(. "$root/.mvn/wrapper/mvnw") >/dev/null
[ $? -eq 0 ] || exit 1
exit_if_installed
give_up "the wrapper has left no Maven in $distributions"

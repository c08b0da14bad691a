#!/bin/sh
# Makes the Debian packages with and without Java: make-packages.sh ROOT TARGET VERSION
# ROOT is the source tree, TARGET has the distributions 'with-java' and 'holdfast'. Needs dpkg-deb.
set -eu
root=$1
target=$2
sources=$root/store/cli/src/main/debian
work=$target/debian

put() { # directory, files
  directory=$work$1
  shift
  mkdir -p "$directory"
  cp -p "$@" "$directory"
}

make_package() { # distribution, architecture, sentence on Java, further line of the control file
  rm -rf "$work"
  mkdir -p "$work/usr/lib" "$work/usr/bin" "$work/DEBIAN"
  cp -Rp "$target/$1" "$work/usr/lib/holdfast"
  rm -rf "$work/usr/lib/holdfast/lib/help/man"
  if [ "$2" = all ]; then rm -rf "$work/usr/lib/holdfast/cache"; fi
  ln -s ../lib/holdfast/bin/holdfast "$work/usr/bin/holdfast"

  put /usr/share/man/man1 "$target"/help/man/*
  put /usr/share/bash-completion/completions "$target/help/completion.bash"
  mv "$work/usr/share/bash-completion/completions/completion.bash" "$work/usr/share/bash-completion/completions/holdfast"
  put /usr/share/zsh/vendor-completions "$sources/_holdfast"
  put /lib/systemd/system "$sources"/*.service "$sources"/*.timer
  put /usr/share/holdfast/etc "$sources"/etc/*
  put /usr/share/holdfast/monitoring "$root"/docs/monitoring/*
  mkdir "$work/usr/share/doc"
  cp -Rp "$target/manual" "$work/usr/share/doc/holdfast"

  put /DEBIAN "$sources"/control/p*
  size=$(du -sk --exclude=DEBIAN "$work")
  sed "s/@version@/$(echo "$version" | tr - '~')/; s/@architecture@/$2/; s/@java@/$3/; s/@size@/${size%%[!0-9]*}/
    s/^@more@$/${4:-}/; /^$/d" "$sources/control/control" >"$work/DEBIAN/control"
  chmod -R u=rwX,go=rX "$work"
  chmod 755 "$work"/DEBIAN/p*
  # The default level of 9 takes several times as long, and saves hardly any space.
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$work" "$target/holdfast_${version}_$2.deb"
  rm -rf "$work"
}

version=$3
"$root/store/cli/src/main/distribution/copy-manual.sh" "$root" "$target/manual"
# Scripts find a package by a pattern, which must not match one of an earlier version.
rm -f "$target"/holdfast_*.deb
make_package holdfast all 'Needs Java 25.' 'Recommends: openjdk-25-jre-headless | temurin-25-jre | temurin-25-jdk'
make_package with-java "$(dpkg --print-architecture)" 'Brings its own Java runtime.'

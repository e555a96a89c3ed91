# shellcheck shell=sh
# Runs on a host of the lab. Makes a folder the only source of its apt, and puts a version of the package
# lab-tool there. Arguments: the version, and a line for the end of the package's installation.
# The package notes how many tasks ran at that moment. From version 2 on it needs a new package, as a kernel does.
set -eu
# The variable names a folder of the machine that runs the test.
unset TMPDIR
mirror=/srv/mirror

build() {
  tree=$(mktemp -d)
  mkdir -p "$tree/DEBIAN" "$tree/etc" "$mirror"
  printf '%s\n' "Package: $1" "Version: $2" "Architecture: all" "Maintainer: Lab <lab@example.org>" \
    "Description: a package of a test" ${3:+"Depends: $3"} >"$tree/DEBIAN/control"
  echo "setting of $2" >"$tree/etc/$1.conf"
  echo "/etc/$1.conf" >"$tree/DEBIAN/conffiles"
  printf '%s\n' '#!/bin/sh' "docker ps -q --filter label=covey.cluster | wc -l >/srv/tasks" "$4" >"$tree/DEBIAN/postinst"
  chmod 755 "$tree" "$tree/DEBIAN/postinst"
  dpkg-deb --build "$tree" "$mirror/$1.deb"
}

rm -rf /etc/apt/sources.list.d /etc/apt/sources.list
echo "deb [trusted=yes] copy:$mirror ./" >/etc/apt/sources.list
build lab-kernel 1 "" ""
if [ "$1" = 1 ]; then
  build lab-tool 1 "" ""
  dpkg -i "$mirror/lab-tool.deb"
  echo "my own setting" >/etc/lab-tool.conf
else
  build lab-tool "$1" lab-kernel "${2:-}"
fi
cd "$mirror"
for file in *.deb; do
  dpkg-deb --field "$file"
  printf '%s\n' "Filename: ./$file" "Size: $(wc -c <"$file")" "SHA256: $(sha256sum "$file" | cut -d ' ' -f 1)" ""
done >Packages

# shellcheck shell=sh
# Prints the kernel's tracked connections. Argument: the file in /proc that lists them.
# Ubuntu's kernels lack that file, but every Ubuntu has Perl, which can ask by netlink.
if [ -e "$1" ]; then exec cat "$1"; fi
exec perl -e "$(cat ./tracked.pl)"

# shellcheck shell=sh
# Joins the variables that config-parts.ts has made. The shell's own printf accepts any length.
print_config() {
  number=1 part=$HAPROXY_CONFIG
  while printf %s "$part"; do
    number=$((number + 1))
    eval "part=\${HAPROXY_CONFIG_$number:-}"
    [ -n "$part" ] || break
  done
  echo
}

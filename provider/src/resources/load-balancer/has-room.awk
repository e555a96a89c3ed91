# Reads the frontends of HAProxy's "show stat". Fields 1, 5 and 7 are a name, its open connections
# and its limit. The exit code 2 makes the problem an error.
sub(/^port-/, "", $1) && $5 + 0 >= $7 + 0 {
  print "port " $1 " has all its " $7 " connections, so further clients wait: raise maxConnections, and memory by the same factor"
  exit 2
}

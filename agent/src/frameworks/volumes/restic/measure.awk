# Counts the files and bytes in the output of `restic ls --json`. Folders alone are no data.
$0 == "failed" { exit 1 }
/"path":"\/data\// && !/"type":"dir"/ {
  files++
  if (match($0, /"size":[0-9]+/)) bytes += substr($0, RSTART + 7, RLENGTH - 7)
}
END { printf "%.0f %.0f\n", files, bytes }

# Turns the output of `restic snapshots --json` into rows; read_backups in common.sh describes them.
function after(text, key, end) {
  if (!index(text, key)) return "-"
  text = substr(text, index(text, key) + length(key))
  match(text, end)
  return RSTART > 1 ? substr(text, 1, RSTART - 1) : "-"
}
function tag(name) { return after(tags, "\"" name "-", "\"") }
{
  count = split($0, snapshots, /[{]"time":"/)
  for (i = 2; i <= count; i++) {
    one = snapshots[i]
    tags = after(one, "\"tags\":[", "]")
    id = after(one, "\"short_id\":\"", "\"")
    data[i] = tag("data")
    if (data[i] == own && index(tags, "\"unverified\"")) print id >"/tmp/unverified"
    # Releases before 0.6.0 would take a verified log for a backup of the whole volume.
    kind = index(tags, "\"only-log\"") ? "log" : index(tags, "\"extra\"") ? "extra" : "-"
    if (!index(tags, "\"verified\"") && kind != "log") continue
    volume = after(one, "\"hostname\":\"", "\"")
    named[i] = index(names, " " volume " ")
    if (data[i] != "-" && (named[i] || data[i] == own)) related[data[i]] = 1
    files = tag("files")
    bytes = tag("bytes")
    if (files == "-" && after(one, "\"total_bytes_processed\":", "[,}]") + 0 > 0) {
      files = after(one, "\"total_files_processed\":", "[,}]")
      bytes = after(one, "\"total_bytes_processed\":", "[,}]")
    }
    number = data[i] == "-" ? "-" : tag("number")
    row[i] = id " " substr(one, 1, index(one, "\"") - 1) " " volume " " data[i] " " number \
      " " files " " bytes " " tag("member") " " tag("node") " " tag("anew") " " tag("log") \
      " " tag("tails") " " kind
  }
}
END { for (i = 2; i <= count; i++) if (named[i] || (i in row && data[i] in related)) print row[i] }

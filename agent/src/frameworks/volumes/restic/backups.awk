# Turns the output of `restic snapshots --json` into the rows that columns.awk describes.
function after(text, key, end) {
  if (!index(text, key)) return "-"
  text = substr(text, index(text, key) + length(key))
  match(text, end)
  return RSTART > 1 ? substr(text, 1, RSTART - 1) : "-"
}
function tag(name) { return after(tags, "\"" name "-", "\"") }
function joined(cells, column, text) {
  for (column = 1; column <= COLUMN_COUNT; column++)
    text = text (column > 1 ? " " : "") (column in cells ? cells[column] : "-")
  return text
}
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
    cell[ID] = id
    cell[TIME] = substr(one, 1, index(one, "\"") - 1)
    cell[VOLUME] = volume
    cell[DATA] = data[i]
    cell[NUMBER] = data[i] == "-" ? "-" : tag("number")
    cell[FILES] = tag("files")
    cell[BYTES] = tag("bytes")
    if (cell[FILES] == "-" && after(one, "\"total_bytes_processed\":", "[,}]") + 0 > 0) {
      cell[FILES] = after(one, "\"total_files_processed\":", "[,}]")
      cell[BYTES] = after(one, "\"total_bytes_processed\":", "[,}]")
    }
    cell[MEMBER] = tag("member")
    cell[NODE] = tag("node")
    cell[ANEW] = tag("anew")
    # The tag is log-TIME_STRETCH.
    cell[AS_OF] = cell[STRETCH] = tag("log")
    sub(/_.*/, "", cell[AS_OF])
    sub(/^[^_]*_/, "", cell[STRETCH])
    cell[TAILS] = tag("tails")
    cell[KIND] = kind
    row[i] = joined(cell)
  }
}
END { for (i = 2; i <= count; i++) if (named[i] || (i in row && data[i] in related)) print row[i] }

# Adds two columns to the rows of backups: 12 the time up to which a restore can replay the log on top of
# this backup, and 13 its sequel, the next backup whose archive continues that log.
#
# Column 11 is FROM_LINE_FIRST_LAST_UNTIL. The backup has the data as of FROM at the latest. Its archive has
# all segments from FIRST to LAST of the log with the name LINE, and LAST has a commit at the time UNTIL.
{
  row[NR] = $0
  id[NR] = $1
  if (split($11, part, "_") != 5) next
  line[NR] = $4 "/" part[2]
  first[NR] = part[3] + 0
  last[NR] = part[4] + 0
  until[NR] = part[5]
}
function continues(later, base) {
  return later in line && line[later] == line[base] && first[later] <= last[base] + 1 && last[later] > last[base]
}
END {
  for (base = NR; base > 0; base--) {
    if (!(base in line)) continue
    for (later = base + 1; later <= NR && !continues(later, base); later++) {}
    if (later > NR) continue
    sequel[base] = id[later]
    reach[base] = later in reach ? reach[later] : until[later]
  }
  for (base = 1; base <= NR; base++) print row[base], (base in sequel ? reach[base] " " sequel[base] : "- -")
}

# Adds two columns to the rows of backups: 14 the time up to which a restore can replay the log on top of
# this backup, and 15 the first step of that replay, as ID_STRETCH.
#
# A STRETCH is LINE_FIRST_LAST_UNTIL. The backup's archive has all segments from FIRST to LAST of the log with
# the name LINE, and they hold all that happened before the time UNTIL.
# Column 11 is FROM_STRETCH. The backup has the data as of FROM at the latest, and its log ends with LAST.
# Column 12 has further stretches, joined by "+". The log breaks off after such a tail, so a replay ends there.
{
  row[NR] = $0
  id[NR] = $1
  data[NR] = $4
  tails[NR] = $12
  if ($11 != "-") own[NR] = substr($11, index($11, "_") + 1)
}
function until(stretch, parts) {
  split(stretch, parts, "_")
  return parts[4]
}
function continues(stretch, later, base, new, old) {
  split(stretch, new, "_")
  split(own[base], old, "_")
  return data[later] == data[base] && new[1] == old[1] && new[2] <= old[3] + 1 && new[3] + 0 > old[3] + 0
}
function offer(base, later, stretch, time) {
  if (time + 0 <= (base in reach ? reach[base] : until(own[base])) + 0) return
  reach[base] = time
  step[base] = id[later] "_" stretch
}
END {
  for (base = NR; base > 0; base--) {
    if (!(base in own)) continue
    for (later = base + 1; later <= NR; later++) {
      if (later in own && continues(own[later], later, base)) {
        offer(base, later, own[later], later in reach ? reach[later] : until(own[later]))
        break
      }
      for (count = split(tails[later], tail, "+"); count > 0; count--)
        if (continues(tail[count], later, base)) offer(base, later, tail[count], until(tail[count]))
    }
  }
  for (base = 1; base <= NR; base++) print row[base], (base in step ? reach[base] " " step[base] : "- -")
}

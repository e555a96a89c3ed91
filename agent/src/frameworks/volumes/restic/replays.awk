# Finds how far a restore can replay the log on top of each backup, and the first step of that replay.
{
  row[NR] = $0
  id[NR] = $ID
  data[NR] = $DATA
  tails[NR] = $TAILS
  if ($STRETCH != "-") own[NR] = $STRETCH
}
function until(stretch, part) {
  split(stretch, part, "_")
  return part[UNTIL]
}
function continues(stretch, later, base, new, old) {
  split(stretch, new, "_")
  split(own[base], old, "_")
  return data[later] == data[base] && new[LINE] == old[LINE] && \
    new[FIRST] <= old[LAST] + 1 && new[LAST] + 0 > old[LAST] + 0
}
function offer(base, later, stretch, time) {
  if (time + 0 <= (base in reach ? reach[base] : until(own[base])) + 0) return
  reach[base] = time
  next_id[base] = id[later]
  next_stretch[base] = stretch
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
  for (base = 1; base <= NR; base++) {
    $0 = row[base]
    if (base in reach) { $REACH = reach[base]; $NEXT_ID = next_id[base]; $NEXT_STRETCH = next_stretch[base] }
    print
  }
}

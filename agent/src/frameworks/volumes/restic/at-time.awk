# Prints the backup with which a restore to the time `target` begins, and then the steps of its replay, each
# as ID_STRETCH. It prints "ambiguous" if different data covers that time, and nothing if no data does.
{
  next_id[$ID] = $NEXT_ID
  next_stretch[$ID] = $NEXT_STRETCH
  if ($REACH != "-" && $AS_OF + 0 <= target + 0 && target + 0 < $REACH + 0) base[$DATA] = $ID
}
END {
  for (data in base) backup = backup == "" ? base[data] : "ambiguous"
  if (own in base) backup = base[own]
  chain = backup
  # A replay stops only when it meets a commit after its target.
  while (backup in next_id && split(next_stretch[backup], part, "_") == PART_COUNT) {
    chain = chain " " next_id[backup] "_" next_stretch[backup]
    backup = next_id[backup]
    if (part[UNTIL] + 0 > target + 0) break
  }
  print chain
}

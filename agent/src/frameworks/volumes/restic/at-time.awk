# Prints the backup with which a restore to the time `target` begins, and then the steps of its replay, as
# replays.awk describes them. It prints "ambiguous" if different data covers that time, and nothing if no data does.
{
  step[$1] = $15
  if ($14 != "-" && $11 + 0 <= target + 0 && target + 0 < $14 + 0) base[$4] = $1
}
END {
  for (data in base) backup = backup == "" ? base[data] : "ambiguous"
  if (own in base) backup = base[own]
  chain = backup
  # A replay stops only when it meets a commit after its target.
  while (backup in step && split(step[backup], part, "_") == 5) {
    chain = chain " " step[backup]
    backup = part[1]
    if (part[5] + 0 > target + 0) break
  }
  print chain
}

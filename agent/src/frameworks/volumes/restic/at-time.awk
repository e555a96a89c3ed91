# Prints the backup with which a restore to the time `target` begins, and then those whose archives it needs.
# It prints "ambiguous" if different data covers that time, and nothing if no data does.
{
  split($11, part, "_")
  until[$1] = part[5] + 0
  sequel[$1] = $13
  if ($12 != "-" && part[1] + 0 <= target + 0 && target + 0 < $12 + 0) base[$4] = $1
}
END {
  for (data in base) backup = backup == "" ? base[data] : "ambiguous"
  if (own in base) backup = base[own]
  chain = backup
  # A replay stops only when it meets a commit after its target.
  while (backup in sequel && sequel[backup] != "-") {
    backup = sequel[backup]
    chain = chain " " backup
    if (until[backup] > target + 0) break
  }
  print chain
}

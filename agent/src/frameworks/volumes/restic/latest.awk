# Prints the id that "latest" means, "ambiguous", or nothing. docs/reference/backups.md states the rule.
$FILES > 0 {
  data = $DATA
  if (!(data in first)) first[data] = NR
  if ($NUMBER + 0 >= number[data] + 0) { number[data] = $NUMBER; id[data] = $ID; anew[data] = $ANEW != "-" }
  last[data] = NR
}
END {
  if (own in first) data = own
  if (data == "") exit
  since = data == own ? last[own] : first[data]
  for (other in first) if (other != data && (anew[data] || last[other] > since)) ambiguous = 1
  print ambiguous && !newest && !(only_own && data == own) ? "ambiguous" : id[data]
}

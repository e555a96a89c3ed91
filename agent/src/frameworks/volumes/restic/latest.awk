# Prints the id that "latest" means, "ambiguous", or nothing. docs/guides/backups.md states the rule.
$6 > 0 {
  if (!($4 in first)) first[$4] = NR
  if ($5 + 0 >= number[$4] + 0) { number[$4] = $5; id[$4] = $1; anew[$4] = $10 != "-" }
  last[$4] = NR
  data = $4
}
END {
  if (own in first) data = own
  if (data == "") exit
  since = data == own ? last[own] : first[data]
  for (other in first) if (other != data && (anew[data] || last[other] > since)) ambiguous = 1
  print ambiguous && !newest && !(only_own && data == own) ? "ambiguous" : id[data]
}

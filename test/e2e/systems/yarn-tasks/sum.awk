# A reducer: adds up the counts of each key.
{ sums[$1] += $2 }
END { for (key in sums) print key "\t" sums[key] }

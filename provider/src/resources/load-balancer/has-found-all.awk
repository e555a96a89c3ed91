# Reads HAProxy's "show servers state". Fields 2, 5 and 18 are a backend, the address of one of its
# servers, and the name that DNS has given for it; "-" means none yet. Names come all at once, their
# addresses one after the other.
NF > 17 && !/^#/ { all[$2]; if ($5 != "-") found[$2]; else if ($18 != "-") missing = 1 }
END { for (name in all) if (!(name in found)) missing = 1; exit missing }

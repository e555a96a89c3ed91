# Reads the rows of one data, newest first, and prints the ids that may go if `room` more backups stay.
#
# An empty backup never takes the place of one with files. Those of a restore take no place either, and go
# when all older backups go.
$FILES == 0 || room <= 0 { print $ID; next }
$KIND == "-" { room-- }

# Names the data from which the scripts choose what to restore and to prune. common.sh keeps this text
# in COLUMN_NAMES, and each awk program that reads a row or a stretch begins with it.
BEGIN {
  # A row describes one snapshot of restic. "-" stands for a value that is unknown or absent.
  # backups.awk fills these columns.
  #
  # Restic's short id.
  ID = 1
  # When restic began, by the node's clock.
  TIME = 2
  # The volume's name at that time.
  VOLUME = 3
  # The identity of the data, which outlives a rename. Covey 0.2.0 noted none.
  DATA = 4
  # Counts the backups of this data. It orders them, because clocks jump.
  NUMBER = 5
  # The size of the backup. with_sizes in common.sh measures it if no tag has it.
  FILES = 6
  BYTES = 7
  # Where the files came from.
  MEMBER = 8
  NODE = 9
  # Set if the data began empty beside other backups, so that it is not their sequel.
  ANEW = 10
  # The backup has the data as of this time at the latest, in seconds since 1970.
  AS_OF = 11
  # The stretch of the log that the backup's archive has. The data's own log ends where it ends.
  STRETCH = 12
  # Further stretches, joined by "+". The log breaks off after such a tail, so a replay ends there.
  TAILS = 13
  # "extra": a restore has asked for this backup. "log": the snapshot holds only tails, and is no backup.
  KIND = 14
  #
  # replays.awk fills these.
  #
  # A restore can replay the log on top of this backup up to this time, in seconds since 1970.
  REACH = 15
  # The first step of that replay: the id of a later snapshot, and the stretch to take from it.
  NEXT_ID = 16
  NEXT_STRETCH = 17
  COLUMN_COUNT = 17

  # A stretch has these parts, joined by "_". The archive has all segments from FIRST to LAST of the log
  # with the name LINE, and they hold all that happened before the time UNTIL. The tags of stored backups
  # have this order, so it must stay.
  LINE = 1
  FIRST = 2
  LAST = 3
  UNTIL = 4
  PART_COUNT = 4
}

# Copies a dump without what belongs to its former server: the database's name, definers and the state
# of replication. Dumps escape the line breaks in their data, so no row begins like these statements.
use strict;
use warnings;

binmode STDIN;
binmode STDOUT;

sub refuse { print STDERR "covey: @_\n"; exit 1 }

my $name = qr/`(?:[^`]|``)+`/;
my $versioned = qr{(?:/\*M?!\d+ ?)?};
my ($database, $lacks_end, $is_skipping);
while (my $line = <STDIN>) {
  if ($. == 1) {
    refuse("the dump is packed: unpack it, as by 'gunzip <FILE | covey exec ...'")
      if $line =~ /^(?:\x1f\x8b|PK\x03\x04|BZh|\xfd7zXZ|\x28\xb5\x2f\xfd)/;
    refuse("the dump is in UTF-16, as PowerShell's '>' writes it: dump again with --result-file")
      if $line =~ /^(?:\xff\xfe|\xfe\xff)/;
    $line =~ s/^\xef\xbb\xbf//;
  }
  $lacks_end = 1 if $. <= 3 && $line =~ /^-- (?:MySQL|MariaDB) dump /;
  $lacks_end = 0 if $line =~ /^-- Dump completed/;

  $is_skipping = 1 if $line =~ /^(?:SET \@\@GLOBAL\.GTID_PURGED|SET GLOBAL gtid_slave_pos|CHANGE (?:MASTER|REPLICATION SOURCE) TO)\b/;
  if ($is_skipping) {
    $is_skipping = $line !~ /;\s*$/;
    next;
  }
  if ($line =~ /^USE ($name);/) {
    $database //= $1;
    refuse("the dump has the databases $database and $1: dump and load each one by itself") if $1 ne $database;
    next;
  }
  next if $line =~ /^$versioned(?:CREATE|DROP) DATABASE\b.*;\s*$/ || $line =~ /^SET \@\@SESSION\.SQL_LOG_BIN\b/;
  $line =~ s/^(${versioned}ALTER DATABASE) $name/$1/;
  $line =~ s/\bDEFINER=$name\@(?:$name|``)// if $line =~ m{^(?:/\*M?!\d|CREATE )};
  print $line;
}
refuse("the input is empty: give 'covey exec' the option -i, and the dump by '< FILE'") if !$.;
refuse("the dump lacks its last line, '-- Dump completed', so a part is missing: dump again") if $lacks_end;
close STDOUT or exit 1;

# Listens on the given TCP port, prints the port that it got, and ends with its input.
use strict;
use warnings;
use IO::Socket::INET;

my $listener = IO::Socket::INET->new(LocalPort => $ARGV[0], Listen => 16, ReuseAddr => 1)
  or die "cannot listen on port $ARGV[0]: $!\n";
syswrite STDOUT, $listener->sockport;
1 while <STDIN>;

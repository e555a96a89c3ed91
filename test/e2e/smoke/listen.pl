# Listens on the first free one of the given TCP ports, prints the port that it got, and ends with its input.
use strict;
use warnings;
use IO::Socket::INET;

my $listener;
$listener //= IO::Socket::INET->new(LocalPort => $_, Listen => 16, ReuseAddr => 1) for @ARGV;
$listener or die "cannot listen on any of the ports @ARGV: $!\n";
syswrite STDOUT, $listener->sockport;
1 while <STDIN>;

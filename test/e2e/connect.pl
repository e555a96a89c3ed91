# Arguments: ADDRESS PORT SECONDS. Prints whether a TCP connection is accepted in that time.
use strict;
use warnings;
use IO::Socket::INET;

my ($address, $port, $seconds) = @ARGV;
print IO::Socket::INET->new(PeerAddr => $address, PeerPort => $port, Timeout => $seconds) ? "open" : "closed";

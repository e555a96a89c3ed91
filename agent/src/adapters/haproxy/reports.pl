# Runs in a load balancer's container, and copies the reports of its request log to the agent.
# Argument: the variable that names the log's socket. It ends with its input, so that no report goes
# to an agent that is gone.
use strict;
use IO::Socket::UNIX;
$| = 1;
my ($inputs, $socket) = ("\1");
until ($socket = IO::Socket::UNIX->new(Peer => $ENV{$ARGV[0]})) {
  exit if select my $ready = $inputs, undef, undef, 0.2;
}
vec($inputs, fileno $socket, 1) = 1;
while (select my $ready = $inputs, undef, undef, undef) {
  exit if vec $ready, 0, 1;
  sysread $socket, my $text, 1 << 16 or exit;
  print $text;
}

# Arguments: "send" WORD PORT FROM TO, or "hear" WORD PORT SECONDS. The hearer prints the address from
# which the word came, or "silence".
use strict;
use Socket;
my ($role, $word, $port, @more) = @ARGV;
socket my $socket, PF_INET, SOCK_DGRAM, 0 or die "socket: $!\n";
if ($role eq "send") {
  my ($from, $to) = map { inet_aton($_) } @more;
  bind $socket, sockaddr_in(0, $from) or die "bind: $!\n";
  # A packet rule or a missing route may refuse the datagram at once. The hearer then tells.
  send $socket, $word, 0, sockaddr_in($port, $to);
  exit 0;
}
bind $socket, sockaddr_in($port, INADDR_ANY) or die "bind: $!\n";
$SIG{ALRM} = sub { print "silence\n"; exit 0 };
alarm $more[0];
while (my $from = recv $socket, my $bytes, 256, 0) {
  next if $bytes ne $word;
  print inet_ntoa((sockaddr_in($from))[1]), "\n";
  exit 0;
}

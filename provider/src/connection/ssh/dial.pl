# Arguments: SOCKET. Joins the socket to standard input and output until the socket ends.
use IO::Socket::UNIX;
use IO::Select;
my $socket = IO::Socket::UNIX->new(Peer => $ARGV[0]) or die "$ARGV[0]: $!\n";
my $all = IO::Select->new(\*STDIN, $socket);
while ($all->count) {
  for my $from ($all->can_read) {
    my ($bytes, $at, $to) = ("", 0, $from == $socket ? \*STDOUT : $socket);
    if (!sysread($from, $bytes, 65536)) {
      exit 0 if $from == $socket;
      $all->remove($from);
      shutdown($socket, 1);
    }
    $at += syswrite($to, $bytes, length($bytes) - $at, $at) || exit 1 while $at < length $bytes;
  }
}

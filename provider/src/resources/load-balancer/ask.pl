# Arguments: SOCKET COMMAND. Prints HAProxy's answer, and fails if there is none within 2 s.
use IO::Socket::UNIX;
alarm 2;
my $socket = IO::Socket::UNIX->new(Peer => $ARGV[0]) or exit 1;
print $socket "$ARGV[1]\n";
$socket->flush;
print while <$socket>;

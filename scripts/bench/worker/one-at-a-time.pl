# A web server that answers one request at a time, so its health check waits behind the others.
# /work takes WORK_MS of a processor. /stream sends an event each second for STREAM_SECONDS.
use strict;
use warnings;
use IO::Socket::INET;

$SIG{PIPE} = 'IGNORE';
$SIG{CHLD} = 'IGNORE';
$SIG{TERM} = sub { exit };

my $server = IO::Socket::INET->new(
    LocalAddr => $ENV{HOST},
    LocalPort => $ENV{PORT0},
    Listen    => 128,
    ReuseAddr => 1,
) or die "cannot listen: $!";

sub used_ms {
    my ( $user, $system ) = times;
    return int( ( $user + $system ) * 1000 + 0.5 );
}

sub stream {
    my ($client) = @_;
    return if fork;
    print {$client} "HTTP/1.0 200 OK\r\nContent-Type: text/event-stream\r\n\r\n";
    for ( 1 .. $ENV{STREAM_SECONDS} ) {
        print {$client} "data: more\n\n";
        sleep 1;
    }
    print {$client} "data: end\n\n";
    exit;
}

while (1) {
    my $client  = $server->accept or next;
    my $request = <$client> // next;
    while ( my $header = <$client> ) { last if $header eq "\r\n" }
    if ( $request =~ m{^GET /stream} ) {
        stream($client);
        next;
    }
    if ( $request =~ m{^GET /work} ) {
        my $until_ms = used_ms() + $ENV{WORK_MS};
        1 while used_ms() < $until_ms;
    }
    print {$client} "HTTP/1.0 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok";
}

# Carries reports between members by HTTP, and answers Covey's checks. A report holds no secret.
use strict;
use warnings;
use IO::Select;
use IO::Socket::INET;

sub listen_on {
  my ($port) = @_;
  return IO::Socket::INET->new(LocalAddr => "$ENV{HOST}:$port", Listen => 64, ReuseAddr => 1, Blocking => 0)
    // die "cannot listen on port $port: $!. End the program that has it, or set another port or peerPort\n";
}

sub answer_to {
  my ($path) = @_;
  # Covey restarts a member that fails /alive. One slow command is no reason for that.
  my $report = own_report($path eq "/alive" ? 60 : undef) or return (0, "Valkey does not answer\n");
  return (1, text_of($report)) if $path eq "/report";
  my %passes = ("/alive" => 1, "/ready" => $report->{isReady}, "/primary" => $report->{isReady} && $report->{leads});
  return ($passes{$path}, "$report->{why}\n");
}

sub serve_reports {
  my @listeners = @_;
  my $sockets = IO::Select->new(@listeners);
  my %acceptedAt;
  while (1) {
    for my $socket ($sockets->can_read(1)) {
      if (grep { $_ == $socket } @listeners) {
        my $client = $socket->accept or next;
        $sockets->add($client);
        $acceptedAt{$client} = now();
        next;
      }
      sysread $socket, my $request, 8192;
      my ($passes, $body) = answer_to(($request // "") =~ m{^GET (\S+)} ? $1 : "");
      my $status = $passes ? "200 OK" : "503 Service Unavailable";
      syswrite $socket, "HTTP/1.0 $status\r\nContent-Length: ${\ length $body}\r\n\r\n$body";
      $acceptedAt{$socket} = -1e9;
    }
    for my $done (grep { now() - ($acceptedAt{$_} // now()) > 5 } $sockets->handles) {
      delete $acceptedAt{$done};
      $sockets->remove($done);
      close $done;
    }
  }
}

# Returns the report, "refused" if nothing listens there, or else undef.
sub fetch_report {
  my ($address) = @_;
  my $socket = IO::Socket::INET->new(PeerAddr => $address, PeerPort => $ENV{PEER_PORT}, Timeout => 1)
    or return $!{ECONNREFUSED} ? "refused" : undef;
  syswrite $socket, "GET /report HTTP/1.0\r\n\r\n";
  my ($text, $waiting) = ("", IO::Select->new($socket));
  while (length $text < 8192 && $waiting->can_read(2)) {
    next if sysread $socket, $text, 8192, length $text;
    my ($length, $body) = $text =~ m{^HTTP/1.0 200 .*?Length: (\d+)\r\n\r\n(.*)}s or last;
    return length $body == $length ? record_of($body) : undef;
  }
  return undef;
}

# Keeps the report of one peer in a file. $group tells the members of this Valkey from all others.
sub watch_peer {
  my ($number, $group) = @_;
  my ($path, $address) = ("/tmp/peer-$number", undef);
  while (1) {
    my $askedAt = now();
    my $report = $address && fetch_report($address);
    if (ref $report && ($report->{group} // "") eq $group && $report->{number} == $number) {
      write_text($path, text_of({ %$report, address => $address, at => now(), askedAt => $askedAt }));
      pause($report->{isReady} ? 0.25 : 0.05);
      next;
    }
    unlink $path if $report;
    # The last address stays, because DNS may fail while the peer lives.
    my $found = gethostbyname "$ENV{COVEY_SERVICE}--$number.service.consul.";
    my $former = $address // "";
    $address = inet_ntoa($found) if $found;
    pause($ENV{MEMBERS} == 1 ? 2 : 0.5) if ($address // "") eq $former;
  }
}

1;

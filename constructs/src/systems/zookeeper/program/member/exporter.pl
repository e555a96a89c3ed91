# Serves the figures of ZooKeeper's command "mntr" in Prometheus' text format, one request at a
# time. ZooKeeper's own exporter is an optional library, which Debian's build lacks. This program
# needs only perl-base, which every image made from Debian or Ubuntu has.
use strict;
use IO::Socket::INET;

sub metrics {
  my $server = IO::Socket::INET->new("$ENV{HOST}:$ENV{CLIENT_PORT}") or return "zk_up 0\n";
  print $server "mntr";
  my %samples;
  while (my $line = <$server>) {
    my ($name, $value) = $line =~ /^(zk_\S+)\t(\S+)$/ or next;
    $name =~ s/\W/_/ga;
    if ($name eq "zk_server_state") {
      $samples{zk_server_leader} = $value eq "leader" ? 1 : 0;
    } elsif ($value =~ /^-?[\d.]+(E-?\d+)?$/) {
      $samples{$name} = $value;
    }
  }
  # A server without a leader answers with a sentence instead of figures.
  $samples{zk_up} = %samples ? 1 : 0;
  return join "", map { "$_ $samples{$_}\n" } sort keys %samples;
}

sub answer {
  my ($client) = @_;
  sysread $client, my $request, 8192;
  my ($status, $body) = $request =~ m{^GET /metrics[ ?]}
    ? ("200 OK", metrics())
    : ("404 Not Found", "The metrics are at /metrics.\n");
  print $client "HTTP/1.0 $status\r\n",
    "Content-Type: text/plain; version=0.0.4\r\n",
    "Content-Length: ", length $body, "\r\n\r\n", $body;
}

my $listener = IO::Socket::INET->new(LocalAddr => "$ENV{HOST}:$ENV{PORT_METRICS}", Listen => 16, ReuseAddr => 1)
  or die "covey: the metrics cannot listen on port $ENV{PORT_METRICS}: $!\n";
$SIG{PIPE} = "IGNORE";
$SIG{ALRM} = sub { die "too slow\n" };
while (1) {
  my $client = $listener->accept or next;
  eval { alarm 3; answer($client); };
  alarm 0;
}

# A web server that dies at once on TERM. An upload lasts as long as its client likes, and a download
# goes on for three seconds after an upload has ended. Other answers name the version.
use strict;
use IO::Socket::INET;
$SIG{CHLD} = "IGNORE";
my $listener = IO::Socket::INET->new(LocalPort => 80, Listen => 64, ReuseAddr => 1) or die "$!\n";
my $ok = "HTTP/1.1 200 OK\r\nConnection: close\r\n";

sub upload {
  my ($client) = @_;
  print $client "HTTP/1.1 100 Continue\r\n\r\n";
  while (my $line = <$client>) { last if $line eq "0\r\n" }
  <$client>;
  open my $mark, ">", "/tmp/uploaded" or die "$!\n";
  print $client "$ok\r\nuploaded to $ENV{VERSION}";
}

sub download {
  my ($client) = @_;
  print $client "$ok\r\n";
  for (my $left = 3; $left > 0; sleep 1) {
    print $client ".";
    $left-- if -e "/tmp/uploaded";
  }
  print $client "downloaded from $ENV{VERSION}";
}

my %endless = (
  "/socket" => "HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: websocket\r\n"
    . "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n",
  "/events" => $ok . "Content-Type: text/event-stream\r\n\r\ndata: hello\n\n",
);

while (1) {
  my $client = $listener->accept or next;
  next if fork;
  my (undef, $path) = split " ", <$client> // exit;
  while (my $line = <$client>) { last if $line eq "\r\n" }
  if ($path eq "/upload") { upload($client) }
  elsif ($path eq "/download") { download($client) }
  elsif ($endless{$path}) { print $client $endless{$path}; 1 while <$client> }
  else { print $client "$ok\r\n$ENV{VERSION}" }
  exit;
}

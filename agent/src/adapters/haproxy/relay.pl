# Runs in a load balancer's container, and does what the agent writes to its input. Arguments: the
# folder of the routes, HAProxy's socket, and its master's. A request is "ask", "streams" or "seed", a
# length, a line end and so many bytes. An answer is its length, a line end and its bytes; the length
# -1 says that HAProxy does not listen. A zero byte separates the texts in both.
use strict;
use IO::Socket::UNIX;
my ($folder, $admin, $master) = @ARGV;
$| = 1;
$SIG{PIPE} = "IGNORE";
umask 077;

sub ask {
  my @answers;
  for my $command (@_) {
    my $socket = IO::Socket::UNIX->new(Peer => $admin) or return undef;
    print $socket "$command\n";
    $socket->flush;
    push @answers, join "", <$socket>;
  }
  return join "\0", @answers;
}

# One line for each stream. Only this list has the address of a server that has left DNS: the
# statistics forget it, or show the next server in its slot. The list has megabytes, so it stays here.
sub streams {
  my $socket = IO::Socket::UNIX->new(Peer => $master) or return undef;
  print $socket "\@1 show sess all\n";
  $socket->flush;
  shutdown $socket, 1;
  local $/ = "\n0x";
  my $lines = "";
  while (my $stream = <$socket>) {
    my ($server) = $stream =~ /^  server=.* addr=(\S+)/m or next;
    my ($mode) = $stream =~ /^  backend=.* mode=(\w+)/m;
    my ($status) = $stream =~ /^  txn=.* status=(-?\d+)/m;
    my ($niceness, $age) = $stream =~ /^  task=.* nice=(-?\d+) .* age=(\w+)/m;
    $lines .= join(" ", $server, $mode, $status // -1, $niceness, $age) . "\n";
  }
  return $lines;
}

# The files come as names and texts. A rename shows all of them at once.
sub seed {
  my %files = @_;
  rename "$folder.new", "$folder.part";
  mkdir "$folder.part";
  opendir my $old, "$folder.part" or die "$folder.part: $!\n";
  unlink map { "$folder.part/$_" } grep { !/^\./ } readdir $old;
  for my $name (keys %files) {
    open my $file, ">", "$folder.part/$name" or die "$name: $!\n";
    print $file $files{$name};
    close $file or die "$name: $!\n";
  }
  rename "$folder.part", "$folder.new" or die "$folder.new: $!\n";
  return "";
}

while (my $head = <STDIN>) {
  my ($verb, $length) = split " ", $head;
  read(STDIN, my $body, $length) == $length or exit 1;
  my @texts = split /\0/, $body, -1;
  my $answer = $verb eq "seed" ? seed(@texts) : $verb eq "streams" ? streams() : ask(@texts);
  print defined $answer ? length($answer) . "\n$answer" : "-1\n";
}

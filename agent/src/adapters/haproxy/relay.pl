# Runs in a load balancer's container, and does what the agent writes to its input. Argument: the
# folder of the routes. A request is "ask LENGTH" or "seed LENGTH", a line end and so many bytes. An
# answer is its length, a line end and its bytes; the length -1 says that HAProxy does not listen.
# A zero byte separates the texts in both.
use strict;
use IO::Socket::UNIX;
my $folder = $ARGV[0];
$| = 1;
$SIG{PIPE} = "IGNORE";
umask 077;

sub ask {
  my @answers;
  for my $command (@_) {
    my $socket = IO::Socket::UNIX->new(Peer => "$folder.sock") or return undef;
    print $socket "$command\n";
    $socket->flush;
    push @answers, join "", <$socket>;
  }
  return join "\0", @answers;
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
  my $answer = $verb eq "seed" ? seed(@texts) : ask(@texts);
  print defined $answer ? length($answer) . "\n$answer" : "-1\n";
}

# The files by which a member's processes talk, and the note on its volume. Each has lines of NAME=VALUE.
use strict;
use warnings;
use IO::Handle;
use POSIX ();

# A peer that has not answered for this many seconds counts as dead.
my $silence = 5;
# A member whose Valkey has not answered for this many seconds stops answering too.
my $staleness = 3;

# Seconds on a clock that never jumps, and that all processes of a machine share.
sub now { (POSIX::times())[0] / POSIX::sysconf(POSIX::_SC_CLK_TCK()) }
sub pause { select undef, undef, undef, $_[0] }

sub text_of {
  my ($record) = @_;
  return join "", map { "$_=$record->{$_}\n" } sort keys %$record;
}

sub record_of { return { $_[0] =~ /^(\w+)=(.*)$/mg } }

sub read_text {
  open my $file, "<", $_[0] or return undef;
  local $/;
  return scalar <$file>;
}

sub read_record {
  my $text = read_text($_[0]);
  return defined $text ? record_of($text) : undef;
}

# Readers see the former text or the new one. With $isDurable, that also holds after a power cut.
sub write_text {
  my ($path, $text, $isDurable) = @_;
  my ($file, $folder);
  open($file, ">", "$path.new") && print({$file} $text) && $file->flush && (!$isDurable || $file->sync)
    && close($file) && rename("$path.new", $path)
    && (!$isDurable || (open($folder, "<", $path =~ s{[^/]+$}{}r) && $folder->sync))
    or die "cannot write $path: $!\n";
}

sub fresh {
  my ($path, $within) = @_;
  my $record = read_record($path);
  return $record && now() - $record->{at} < $within ? $record : ();
}

sub own_report { fresh("/tmp/report", $_[0] // $staleness) }
sub peer_numbers { grep { $_ != $ENV{COVEY_MEMBER} } 0 .. 2 }
sub peer_reports { map { fresh("/tmp/peer-$_", $silence) } peer_numbers() }

1;

# A member's main process. It starts Valkey, and gives it the role that rules.pl decides.
# It needs only perl-base, which the official image has as a part of Debian.
use strict;
use warnings;
use POSIX qw(WNOHANG);
require "/program/$_.pl" for qw(records reports rules server);

our @noted;
my $notePath = "/data/covey-member";
my %children;
my $isStopping = 0;

sub say_line { print STDERR "covey: $_[0]" =~ s/\n?\z/\n/r }

sub start_child {
  my ($name, $work) = @_;
  my $pid = fork // die "cannot start $name: $!\n";
  if (!$pid) {
    eval { $work->() };
    say_line($@);
    POSIX::_exit(1);
  }
  $children{$pid} = $name;
  return $pid;
}

# The parts of a member depend on each other, so the container ends with the first of them.
sub exit_if_child_ended {
  my $name = $children{ waitpid -1, WNOHANG } or return;
  my $code = $? & 127 ? 128 + ($? & 127) : $? >> 8;
  say_line("$name has ended with exit code $code") if $code || !$isStopping;
  exit($code || !$isStopping);
}

# Files without a note come from a plain Valkey, whose volume this one has taken over.
sub first_note {
  my ($place) = @_;
  my $note = empty_note($place->{restore});
  return $note if $place->{number} != 0 || !(-d "/data/appendonlydir" || -e "/data/dump.rdb");
  # Valkey would ignore the dump, but takes it as the beginning of an append-only file.
  -d "/data/appendonlydir" or link "/data/dump.rdb", "/data/appendonly.aof";
  return { %$note, term => 1, savedTerm => 1, sole => 0 };
}

my $savedText = "";

sub save_note {
  my ($me) = @_;
  my $text = text_of({ map { $_ => $me->{$_} } @noted });
  write_text($notePath, $text, "durable") if $text ne $savedText;
  $savedText = $text;
}

# ask.pl leaves its orders as files.
sub with_orders {
  my ($me) = @_;
  $me = { %$me, yieldsAt => now() } if unlink "/tmp/hand-over";
  return unlink("/tmp/take-over") ? take_over($me) : $me;
}

my $appliedRole = "replica of ";

# Returns whether the role has changed.
sub apply_role {
  my ($me) = @_;
  my $replicasNeeded = is_sole($me) ? 0 : 1;
  my $role = $me->{leads} ? "primary with $replicasNeeded" : "replica of $me->{upstream}";
  return 0 if $role eq $appliedRole;
  $appliedRole = "";
  $me->{leads} ? become_primary($replicasNeeded) : become_replica($me->{upstream});
  $appliedRole = $role;
  return 1;
}

my $triesSince = 0;

# Valkey tries to link once a second.
sub find_password {
  my ($valkey) = @_;
  my $isRefused = !grep { $valkey->{$_} } qw(isPrimary isLinked isDetached isCopying);
  return if $isRefused && now() - $triesSince < 3;
  eval { try_next_password() } if $isRefused;
  $triesSince = now();
}

sub run {
  my ($me, $group) = @_;
  my $said = "";
  while (1) {
    exit_if_child_ended();
    my $hasChanged;
    my $valkey = eval { valkey_facts() };
    if ($valkey) {
      $me = decide(with_orders($me), $valkey, [peer_reports()], now());
      # The note comes first, so that a restart takes back no vote.
      save_note($me);
      find_password($valkey);
      $hasChanged = eval { apply_role($me) };
    }
    my $news = defined $hasChanged ? $me->{why} : $@;
    say_line($said = $news) if $news ne $said && !$isStopping;
    # A report has the offset after a change of role, which no client can raise any more.
    next if $hasChanged;
    write_text("/tmp/report", text_of({ %$me, group => $group, at => now() })) if defined $hasChanged;
    pause($me->{isReady} ? 0.2 : 0.05);
  }
}

sub main {
  umask 077;
  $SIG{PIPE} = "IGNORE";
  my $place = { number => $ENV{COVEY_MEMBER}, members => $ENV{MEMBERS}, restore => $ENV{COVEY_RESTORE_ID} // "" };
  my $me = started($place, read_record($notePath) // first_note($place), now());
  save_note($me);
  write_config("/tmp/valkey.conf");
  my $group = substr(sha256_of("/run/secrets/group"), 0, 16) . $place->{restore};
  # A port that is taken must show at the deploy, and not at the first failover.
  close listen_on($ENV{VALKEY_PORT});
  my @listeners = map { listen_on($_) } @ENV{qw(PEER_PORT PORT_STATUS)};
  start_child("the server of reports", sub { serve_reports(@listeners) });
  close $_ for @listeners;
  for my $number (peer_numbers()) {
    start_child("the watcher of member $number", sub { watch_peer($number, $group) });
  }
  my $valkey = start_child("Valkey", sub { exec("valkey-server", "/tmp/valkey.conf") or die "cannot start valkey-server: $!\n" });
  $SIG{TERM} = $SIG{INT} = sub { $isStopping = 1; kill TERM => $valkey };
  run($me, $group);
}

eval { main() };
say_line($@);
exit 1;

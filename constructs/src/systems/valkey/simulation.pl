# simulation.pl STORY SEED...: runs three members by rules.pl, with models of Valkey, the disks and the
# network. It dies if two members lead in one term, a safe write is lost, or the members do not recover.
use strict;
use warnings;
use File::Basename qw(dirname);
use Hash::Util qw(lock_ref_keys);
use List::Util qw(all any);

my $rules = (dirname(__FILE__) =~ s{^(?!/)}{./}r) . "/program/member/rules.pl";
require $rules;

# The fields that the header of rules.pl explains, by the name of their hash.
my %fields = do {
  open my $file, "<", $rules or die "cannot read $rules: $!\n";
  my $text = do { local $/; <$file> };
  map { /^# \$(\w+)/ => [/^#   (\w+)  /mg] } $text =~ /^# \$(?:me|peers|valkey) .*\n(?:# .*\n)*/mg;
};
unshift @{ $fields{peers} }, @{ $fields{me} };

# Perl reads a misspelt key as false. With a locked hash, it dies.
sub locked {
  my ($list, $given) = @_;
  return lock_ref_keys({ (map { $_ => undef } @{ $fields{$list} }), %$given }, @{ $fields{$list} });
}

# A copy of a locked hash has all fields, so only a further key needs the slow look at each.
sub lock_copy {
  my ($list, $copy) = @_;
  return lock_ref_keys($copy, keys %$copy == @{ $fields{$list} } ? () : @{ $fields{$list} });
}

# decide works on a copy of the state, and hands it to observe first. Real members lock nothing.
{
  no warnings "redefine";
  my $observe = \&observe;
  *observe = sub { $observe->(lock_copy(me => $_[0]), $_[1]) };
}

our @noted;
my ($now, $count, $writes, @members, %leaderOf, @safe, @story);

sub chance { rand() < $_[0] }
sub running { grep { $_->{me} } @members }
sub reaches { $_[0]{me} && $_[1]{me} && !$_[0]{isCut} && !$_[1]{isCut} }
sub tell_of { push @story, sprintf "%.1f s: %s", $now, $_[0] }
sub fail { die join("\n", @story, $_[0], map { "member $_->{number}: $_->{me}{why}" } running()), "\n" }

sub start {
  my ($member) = @_;
  my $place = lock_ref_keys({ number => $member->{number}, members => $count, restore => "" });
  $member->{me} = locked(me => { %{ started($place, lock_ref_keys($member->{note}), $now) }, why => "it starts" });
  @$member{qw(valkey seen report)} = (locked(valkey => { replid => rand, offset => 0, isDetached => 1 }), {}, undef);
}

sub crash { $_[0]{me} = undef }

# The data is a text with one word for each write.
sub replicate {
  my ($member) = @_;
  my ($valkey, $upstream) = ($member->{valkey}, $member->{me}{upstream});
  my $source = $upstream eq "" ? undef : $members[ substr $upstream, 1 ];
  my $wasLinked = $valkey->{isLinked};
  $valkey->{isLinked} = $source && reaches($member, $source) && ($source->{valkey}{isPrimary} || ($wasLinked && $valkey->{replid} eq $source->{valkey}{replid}));
  return if !$valkey->{isLinked} || chance(0.4);
  $member->{data} = $source->{data};
  @$valkey{qw(replid offset)} = @{ $source->{valkey} }{qw(replid offset)};
}

sub step {
  my ($member) = @_;
  my $valkey = $member->{valkey};
  for my $peer (grep { $_ != $member } @members) {
    delete $member->{seen}{ $peer->{number} } if !$peer->{me} && $peer->{refuses};
    next if !reaches($member, $peer) || !$peer->{report} || chance(0.5);
    $member->{seen}{ $peer->{number} } = lock_copy(peers => { %{ $peer->{report} }, address => "m$peer->{number}", at => $now });
  }
  my @peers = grep { $now - $_->{at} < 5 } map { $member->{seen}{$_} } sort keys %{ $member->{seen} };
  $valkey->{goodReplicas} = grep { $_->{valkey}{isLinked} && $_->{me}{upstream} eq "m$member->{number}" } running();
  my $before = $member->{me};
  my $me = $member->{me} = decide($before, $valkey, \@peers, $now);
  tell_of("member $me->{number} in term $me->{term}: $me->{why}") if $me->{why} ne $before->{why};
  $member->{note} = { map { $_ => $me->{$_} } @noted };
  $valkey->{replid} = rand if $me->{leads} && !$valkey->{isPrimary};
  $valkey->{isLinked} = 0 if $me->{upstream} ne $before->{upstream};
  @$valkey{qw(isPrimary isDetached)} = ($me->{leads}, !$me->{leads} && $me->{upstream} eq "");
  $member->{report} = $me;
  fail("two members lead in term $me->{term}") if $me->{leads} && ($leaderOf{ $me->{term} } //= $me->{number}) != $me->{number};
}

# $keepsAll: every write must survive. Otherwise those must that a replica has noted on its disk.
sub write_to {
  my ($member, $keepsAll) = @_;
  return if !$member->{valkey}{isPrimary} || !$member->{me}{isReady};
  $member->{data} .= " " . ++$writes . ".";
  $member->{valkey}{offset}++;
  $member->{lengthAt}{"$member->{me}{term}/$member->{valkey}{offset}"} = length $member->{data};
  my @lengths = map { $member->{lengthAt}{"$_->{note}{savedTerm}/$_->{note}{savedOffset}"} // () } grep { $_ != $member } @members;
  push @safe, $keepsAll ? $member->{data} : map { substr $member->{data}, 0, $_ } is_sole($member->{me}) ? () : @lengths;
  @safe = (sort { length $b <=> length $a } @safe)[0] // ();
}

sub tick {
  my ($keepsAll, $isQuiet) = @_;
  $now += 0.1;
  for my $member (running()) {
    replicate($member);
    step($member) if chance(0.7);
    next if !$member->{me}{leads} || !$member->{me}{isReady};
    # A primary that is cut off may not know of its successor yet.
    my $isLatest = all { $_->{note}{term} <= $member->{me}{term} } @members;
    fail("member $member->{number} leads without a safe write") if $isLatest && any { index($member->{data}, $_) != 0 } @safe;
    write_to($member, $keepsAll) if $isLatest && !$isQuiet && chance(0.5);
  }
}

sub is_whole { (all { $_->{me}{isReady} } running()) && 1 == grep { $_->{me}{leads} } running() }

sub until_true {
  my ($what, $isDone, $keepsAll) = @_;
  my $end = $now + 90;
  do { tick($keepsAll); fail("waited in vain for $what") if $now > $end } until $isDone->();
}

sub recover {
  tell_of("all return");
  $_->{isCut} = 0 for @members;
  start($_) for grep { !$_->{me} } @members;
  until_true("all members", \&is_whole);
  tick(0, "quiet") for 1 .. 80;
  until_true("all members", \&is_whole);
}

sub disturb {
  my $member = $members[ rand 3 ];
  my @events = (
    [ crashes => sub { $member->{refuses} = chance(0.5); crash($member) } ],
    [ "and the others lose power" => sub { crash($_) for @members } ],
    [ "is cut off, or returns" => sub { $member->{isCut} = !$member->{isCut} } ],
    [ "hands over" => sub { $member->{me}{yieldsAt} = $now if $member->{me} } ],
    ([ starts => sub { start($member) if !$member->{me} } ]) x 4,
  );
  my ($name, $act) = @{ $events[ rand @events ] };
  tell_of("member $member->{number} $name");
  $act->();
  tick() for 0 .. (chance(0.5) ? rand 10 : rand 100);
}

sub stop_gently {
  my ($member) = @_;
  tell_of("member $member->{number} stops");
  if ($member->{me}{leads} && !is_sole($member->{me})) {
    $member->{me}{yieldsAt} = $now;
    until_true("a successor", sub { any { $_ != $member && $_->{me}{leads} && $_->{me}{isReady} } running() }, "all");
  }
  $member->{refuses} = 1;
  crash($member);
  tick("all") for 0 .. rand 30;
}

sub restart {
  stop_gently($_[0]);
  start($_[0]);
  until_true("the restarted member", \&is_whole, "all");
}

my %stories = (
  failures => sub {
    disturb() for 1 .. 12;
    recover();
  },
  # One disk is lost or set back while the others are current. Anything may fail before it has its data again.
  disks => sub {
    my $member = $members[ rand 3 ];
    my @former = chance(0.5) ? (empty_note(""), "") : @$member{qw(note data)};
    tick() for 1 .. 40;
    disturb() for 1 .. rand 3;
    recover();
    tell_of("member $member->{number} returns with " . ($former[1] eq "" ? "no data" : "old data"));
    crash($member);
    @$member{qw(note data)} = @former;
    disturb() for 1 .. 6;
    recover();
  },
  # The only current data is on a member that stays away for longer than the others wait.
  absence => sub {
    my ($stale, $emptied) = map { $members[ $_ % 3 ] } map { ($_, $_ + 1 + int rand 2) } int rand 3;
    crash($stale);
    until_true("two members", \&is_whole);
    tick() for 1 .. 120;
    crash($_) for @members;
    @$emptied{qw(note data)} = (empty_note(""), "");
    start($_) for $stale, $emptied;
    tick() for 1 .. 700;
    recover();
  },
  plans => sub {
    restart($members[ rand 3 ]) for 1 .. 3;
    $count = 1;
    restart($members[0]);
    until_true("member 0 to lead alone", sub { is_sole($members[0]{me}) }, "all");
    stop_gently($_) for @members[ 1, 2 ];
    restart($members[0]);
    $count = 3;
    start($_) for @members[ 1, 2 ];
    until_true("the new members", \&is_whole, "all");
    restart($members[0]);
  },
);

my ($name, @seeds) = @ARGV;
for my $seed (@seeds) {
  srand $seed;
  ($now, $count, $writes, %leaderOf) = (100, 3, 0);
  (@safe, @story) = ();
  @members = map { { number => $_, note => empty_note(""), data => "" } } 0 .. 2;
  tell_of("to repeat this, run: perl $0 $name $seed");
  recover();
  $stories{$name}->() for 1 .. 3;
  fail("no write was safe") if !@safe;
}

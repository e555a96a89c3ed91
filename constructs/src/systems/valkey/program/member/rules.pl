# Decides which member leads. The functions here have no clock, file or socket.
#
# The members never call each other. Each one publishes its state as a report, and reads the reports of
# the others, its peers. The election is Raft's: a member leads for one term if a second member has
# voted for it, and nobody votes for a member with older data than its own.
#
# simulation.pl reads the three lists below, and dies if a function uses a field that they lack.
#
# $me is a member's state. Its times are seconds on the clock of $now.
#   number       its own number, from 0 to 2
#   members      how many members its definition has: 1 or 3
#   restore      the id of the last restore that it has started with. "": none
#   startedAt    when its process started
#   why          a sentence on its role, or on what it waits for. Its log and its checks print it
#   isReady      it is a primary that takes writes, or a replica that keeps up
#  The election:
#   term         the latest election that it knows
#   vote         the member that it backs in that term, or $nobody
#   termAt       when it last entered a term or voted without a leader. It stands only $electionTime later
#   stands       it is a candidate in this term
#   leads        it has won this term, so its Valkey shall be the primary
#   ledTerm      the last term in which its Valkey was the primary
#   upstream     the address of the member whose data its Valkey shall copy. "": none
#   isOrphan     it has no leader and needs one, so a candidate can count on its vote
#   yieldsAt     when it was last told to hand over
#   yields       that was less than $yieldTime ago, so it steps down and lets the others stand
#   sole         the member that needs no votes: a single one, or one with restored data. The others are
#                its copies, which back nobody else. $nobody: the members vote
#   offers       what its followers shall take for their sole. A leader becomes sole only when they all have
#   isForced     the operator has ordered a take-over, and its Valkey is not the primary yet
#  Its data:
#   dataTerm     the term of the primary whose stream of writes it has. 0: it is empty
#   replid       Valkey's name for that stream. "": unknown since the start
#   offset       how much of that stream it has
#   isCold       its data came from the disk, so its offset may be a second too low
#   since        the offset at which it became the primary. A replica has its stream only from there on
#   target       the leader's offset when this replica last caught up. It has to reach that offset next
#   caughtUpAt   when it last reached its target. After $lagMost, it is no longer ready
#  Its disk, about which Valkey's files tell nothing:
#   savedTerm    the dataTerm of the data on its disk
#   savedOffset  the offset that this data has at least
#   notedAt      when it last set those two
#   isSaving     its disk may lack the stream, because Valkey loads, gets a full copy, or rewrites its file after that
#   isSaved      its disk has the stream of dataTerm
#   mark         the last offset that the primary of dataTerm is known to have saved
#   heard        the mark in the leader's last report. It becomes the own mark at the next note
#
# $peers has a report of each peer that answers. A report is the peer's state, and also has:
#   address      where that peer listens
#   at           when the report arrived
#
# $valkey has the facts of the member's server, from valkey_facts in server.pl:
#   isPrimary    it has the role of a primary
#   isLinked     it is a replica, and its link to the primary is up
#   isDetached   it is a replica of no address, so its data does not change
#   isLoading    it reads data into its memory
#   isCopying    it gets a full copy from the primary
#   isRewriting  it rewrites its append-only file, or is about to
#   goodReplicas  how many replicas have confirmed its stream within 5 s
#   replid       the name of the stream that it has
#   offset       how much of that stream it has
use strict;
use warnings;
use List::Util qw(all any first max);

our $nobody = -1;
# These fields are in the note on the volume, so they outlive a restart.
our @noted = qw(term vote sole savedTerm savedOffset ledTerm mark restore);

# The times are in seconds.
my $electionTime = 1.5;
my $yieldTime = 5;
my $meetingTime = 3;
my $coldPatience = 60;
my $lagMost = 10;
# Members that are absent from a take-over cannot have held this many elections since.
my $takeOverTerms = 1000;

sub empty_note {
  my ($restore) = @_;
  return { (map { $_ => 0 } @noted), vote => $nobody, sole => $nobody, restore => $restore };
}

# The state of a member that starts. $place has number, members and restore.
sub started {
  my ($place, $note, $now) = @_;
  my $me = { %$note, number => $place->{number}, members => $place->{members} };
  $me->{$_} = 0 for qw(leads stands yields isOrphan isReady isSaved since heard target);
  $me->{$_} = -$coldPatience for qw(termAt yieldsAt notedAt caughtUpAt);
  @$me{qw(dataTerm offset)} = @$note{qw(savedTerm savedOffset)};
  @$me{qw(isCold isSaving startedAt replid upstream offers)} = (1, 1, $now, "", "", $nobody);
  # After a restore, Covey starts the others only when member 0 is ready.
  if ($place->{restore} ne "" && $place->{restore} ne $note->{restore}) {
    $me->{restore} = $place->{restore};
    $me->{sole} = 0 if $me->{number} == 0 && $me->{dataTerm};
  }
  return $me;
}

# One step. $valkey has the facts of this member's server, and $peers the reports that are valid.
sub decide {
  my ($before, $valkey, $peers, $now) = @_;
  my $me = { %$before, isOrphan => 0, isReady => 0 };
  observe($me, $valkey);
  if ($valkey->{isLoading}) {
    $me->{why} = "it loads its data";
    return $me;
  }
  $me->{yields} = $now - $me->{yieldsAt} < $yieldTime ? 1 : 0;
  if ($me->{leads}) {
    lead($me, $valkey, $peers, $now);
  } else {
    $me->{sole} = $nobody if is_sole($me) && any { $_->{dataTerm} >= $me->{dataTerm} } voters($peers);
    my $leader = leader_for($me, $peers);
    $leader ? follow($me, $valkey, $leader, $now) : elect($me, $valkey, $peers, $now);
  }
  note($me, $valkey, $now);
  return $me;
}

# The operator's order to lead without the others.
sub take_over {
  my ($me) = @_;
  return { %$me, sole => $me->{number}, term => $me->{term} + $takeOverTerms, isForced => 1 };
}

sub is_sole { $_[0]{sole} == $_[0]{number} }
sub is_copy { $_[0]{sole} != $nobody && !is_sole($_[0]) }
sub voters { grep { !is_copy($_) } @{ $_[0] } }

sub observe {
  my ($me, $valkey) = @_;
  # After a full copy, the disk has the former data until Valkey has rewritten its file.
  $me->{isSaving} = $valkey->{isLoading} || $valkey->{isCopying} || ($me->{isSaving} && $valkey->{isRewriting}) ? 1 : 0;
  if ($me->{leads} && $valkey->{isPrimary}) {
    $me->{since} = $valkey->{offset} if $me->{isCold} || $me->{ledTerm} != $me->{term};
    @$me{qw(replid dataTerm ledTerm isCold isForced)} = ($valkey->{replid}, $me->{term}, $me->{term}, 0, 0);
  }
  $me->{offset} = $valkey->{offset} if $valkey->{replid} eq $me->{replid};
}

sub note {
  my ($me, $valkey, $now) = @_;
  my $isDue = $me->{savedTerm} != $me->{dataTerm} || $now - $me->{notedAt} >= 1;
  if ($isDue && !$me->{isSaving} && $valkey->{replid} eq $me->{replid}) {
    @$me{qw(savedTerm savedOffset notedAt)} = ($me->{dataTerm}, $me->{offset}, $now);
    $me->{mark} = $me->{ledTerm} == $me->{dataTerm} ? $me->{offset} : $me->{heard};
  }
  $me->{isSaved} = !$me->{isSaving} && $me->{dataTerm} && $me->{savedTerm} == $me->{dataTerm} ? 1 : 0;
  @$me{qw(isReady why)} = (0, "it saves its data") if $me->{isReady} && !$me->{isSaved};
}

sub lead {
  my ($me, $valkey, $peers, $now) = @_;
  # Before the other members go, member 0 must lead.
  if (any { $_->{members} == 1 && $_->{isReady} } @$peers) {
    @$me{qw(yields yieldsAt)} = (1, $now) if !is_sole($me);
  }
  if (my $why = why_not_lead($me, $peers)) {
    @$me{qw(leads offers why)} = (0, $nobody, "it has stepped down, because $why");
    $me->{sole} = $nobody;
    return;
  }
  resize($me, $peers);
  $me->{offers} = is_sole($me) || $me->{members} == 1 ? $me->{number} : $nobody;
  $me->{isReady} = $valkey->{isPrimary} && (is_sole($me) || $valkey->{goodReplicas}) ? 1 : 0;
  $me->{why} = $me->{isReady} ? "it is the primary" : "it leads, and waits for a replica";
}

sub why_not_lead {
  my ($me, $peers) = @_;
  return "another member has newer data" if any { $_->{dataTerm} > $me->{term} } voters($peers);
  return "" if is_sole($me);
  return "it hands over" if $me->{yields};
  return "the others hold an election" if any { $_->{term} > $me->{term} } voters($peers);
  return @$peers ? "" : "no other member answers";
}

# Changes between leading alone and leading by votes, at a moment when nobody else can be elected.
sub resize {
  my ($me, $peers) = @_;
  my $latest = max map { $_->{term} } $me, voters($peers);
  if (!is_sole($me)) {
    my $areCopies = all { $_->{sole} == $me->{number} && $_->{term} == $me->{term} } @$peers;
    $me->{sole} = $me->{number} if $me->{members} == 1 && $areCopies;
  } elsif ($me->{members} > 1 && any { $_->{isSaved} && $_->{replid} eq $me->{replid} } @$peers) {
    @$me{qw(sole term)} = ($nobody, $latest + 1);
  } elsif ($latest > $me->{term}) {
    $me->{term} = $latest + 1;
  }
}

sub leader_for {
  my ($me, $peers) = @_;
  return undef if is_sole($me) || $me->{isForced};
  my @leaders = grep { $_->{leads} && ($_->{term} >= $me->{term} || $_->{number} == $me->{sole}) } @$peers;
  return (sort { $b->{term} <=> $a->{term} } @leaders)[0];
}

sub follow {
  my ($me, $valkey, $leader, $now) = @_;
  # A copy that returns may have the data from before a restore.
  @$me{qw(dataTerm savedTerm ledTerm)} = (0, 0, 0) if $me->{dataTerm} > $leader->{term};
  @$me{qw(term vote sole upstream stands)} = (@$leader{qw(term number offers address)}, 0);
  $me->{why} = "it copies the data of member $leader->{number}";
  my $hasStream = $valkey->{isLinked} && $valkey->{replid} eq $leader->{replid} && $leader->{dataTerm} == $leader->{term};
  return if !$hasStream || $valkey->{offset} < $leader->{since};
  @$me{qw(isSaving target)} = ($valkey->{isRewriting} ? 1 : 0, 0) if $me->{replid} ne $valkey->{replid};
  @$me{qw(replid offset dataTerm heard isCold)} = (@$valkey{qw(replid offset)}, @$leader{qw(term mark)}, 0);
  @$me{qw(target caughtUpAt)} = ($leader->{offset}, $now) if $me->{offset} >= $me->{target};
  if ($now - $me->{caughtUpAt} > $lagMost) {
    $me->{why} = "it is over $lagMost s behind member $leader->{number}";
  } elsif (!is_copy($me) || $leader->{members} == 1) {
    @$me{qw(isReady why)} = (1, "it is a replica of member $leader->{number}");
  }
}

sub elect {
  my ($me, $valkey, $peers, $now) = @_;
  my $hasMet = $now - $me->{startedAt} >= $meetingTime;
  my $isNewSingle = $me->{members} == 1 && !$me->{dataTerm} && !@$peers && $hasMet;
  $me->{sole} = $me->{number} if $isNewSingle || $me->{isForced};
  $me->{why} = "it looks for the other members";
  if (is_sole($me)) {
    win($me) if $hasMet || ($me->{members} == 1 && $me->{dataTerm});
    return;
  }
  $me->{isOrphan} = 1;
  my $latest = max map { $_->{term} } $me, voters($peers);
  @$me{qw(term termAt vote stands upstream)} = ($latest, $now, $nobody, 0, "") if $latest > $me->{term};
  my @backers = grep { $_->{term} == $me->{term} && $_->{vote} == $me->{number} } @$peers;
  return win($me) if $me->{stands} && @backers;
  # A vote counts the writes that the member has, so no further ones may arrive.
  if ($me->{vote} == $nobody && $valkey->{isDetached}) {
    my $choice = first { $_->{stands} && $_->{term} == $me->{term} && may_back($me, $_, [$me, @$peers]) } @$peers;
    @$me{qw(vote termAt)} = ($choice->{number}, $now) if $choice;
  }
  my $why = why_not_stand($me, $peers, $now);
  $me->{why} = "no member leads: " . ($why || "it asks for a vote");
  return if $why || $now - $me->{termAt} < $electionTime;
  my $next = 1 + max map { $_->{term} } $me, @$peers;
  @$me{qw(term termAt vote stands upstream)} = ($next, $now, $me->{number}, 1, "");
}

sub win {
  my ($me) = @_;
  @$me{qw(leads stands isOrphan yields vote upstream)} = (1, 0, 0, 0, $me->{number}, "");
  @$me{qw(term yieldsAt)} = ($me->{term} || 1, -$yieldTime);
  $me->{offers} = is_sole($me) ? $me->{number} : $nobody;
}

sub why_not_stand {
  my ($me, $peers, $now) = @_;
  my $all = [$me, @$peers];
  return "it waits for member $me->{sole}, which has led alone" if is_copy($me);
  return "it waits for a second member. If both others are lost, run 'perl /program/ask.pl take-over' in it" if !@$peers && $me->{dataTerm};
  return "it waits for the other members" if !@$peers;
  my ($best) = sort { newer($b, $a, $all) || $a->{yields} <=> $b->{yields} || is_copy($a) <=> is_copy($b) || $a->{number} <=> $b->{number} } @$all;
  return "it waits for member $best->{number}, whose data is at least as new" if $best != $me;
  return "it waits for a replica to catch up" if $me->{yields};
  return "it waits for a member that has data and no primary" if !any { $_->{isOrphan} && may_back($_, $me, $all) } @$peers;
  my $isSure = !$me->{isCold} || @$peers == 2 || (has_all_writes($me, $all) && all { $_->{term} <= $me->{dataTerm} || $_->{vote} == $me->{number} } @$peers);
  return "" if $isSure || $now - $me->{startedAt} >= $coldPatience;
  return "it waits up to $coldPatience s for the third member, which may have newer data";
}

# An empty member may have lost the only other copy of the newest data, so it votes only if all are there.
sub may_back {
  my ($voter, $candidate, $all) = @_;
  return 0 if is_copy($voter) && $voter->{sole} != $candidate->{number};
  return ($voter->{dataTerm} || @$all == 3) && newer($voter, $candidate, $all) <= 0;
}

# Like <=>, for the data of two members.
sub newer {
  my ($one, $other, $all) = @_;
  return $one->{dataTerm} <=> $other->{dataTerm}
    || has_all_writes($one, $all) <=> has_all_writes($other, $all)
    || $one->{offset} <=> $other->{offset};
}

# A primary saves each write before a replica gets it. So after a restart it has them all, unless
# its disk was set back to a snapshot.
sub has_all_writes {
  my ($member, $all) = @_;
  return 0 if !$member->{isCold} || !$member->{dataTerm} || $member->{ledTerm} != $member->{dataTerm};
  return (any { $_->{dataTerm} == $member->{dataTerm} && $_->{mark} > $member->{mark} } @$all) ? 0 : 1;
}

1;

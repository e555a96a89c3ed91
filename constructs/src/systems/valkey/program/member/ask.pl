# The commands that Covey and the operator run in a member. Each prints why it fails.
use strict;
use warnings;
use List::Util qw(any first);
require "/program/$_.pl" for qw(records rules server);

sub refuse {
  print "$_[0]\n";
  exit($_[1] // 1);
}

sub me { own_report() || refuse("Valkey does not answer") }
sub primary { first { $_->{leads} && $_->{isReady} } peer_reports() }

sub within {
  my ($seconds, $isDone) = @_;
  my $end = now() + $seconds;
  until ($isDone->()) {
    return 0 if now() > $end;
    pause(0.05);
  }
  return 1;
}

sub may_stop {
  return if any { $_->{leads} && is_sole($_) } me(), peer_reports();
  refuse("member 0 does not lead alone yet") if ($ENV{COVEY_STOP_REASON} // "") eq "shrink";
  # Covey asks only while all members are ready that stay, so an absent one is surplus.
  my @peers = peer_reports() or refuse("no other member answers");
  my $busy = first { !$_->{isReady} } @peers;
  refuse("member $busy->{number} is not ready: $busy->{why}") if $busy;
}

sub hand_over {
  return if !me()->{leads} || is_sole(me());
  write_text("/tmp/hand-over", "");
  within(20, \&primary) or refuse("no replica has taken over: " . me()->{why});
}

# Passes when this member's disk has every write up to this moment.
sub is_current {
  # A snapshot may have paused the member just before.
  within(10, sub { (own_report() || {})->{isReady} }) or refuse("the member is not ready: " . me()->{why});
  return if me()->{leads};
  my ($start, $primary) = (now(), undef);
  # The primary writes its report five times a second.
  within(10, sub { ($primary = primary()) && $primary->{askedAt} > $start + 0.5 }) or refuse("no primary answers");
  within(10, sub { my $me = me(); $me->{isReady} && $me->{replid} eq $primary->{replid} && $me->{offset} >= $primary->{offset} })
    or refuse("the member lags behind the primary");
}

sub has_memory {
  my $report = own_report();
  return if !$report || !$report->{leads};
  my $info = info("memory");
  return if !$info->{maxmemory} || $info->{maxmemory_policy} ne "noeviction";
  my $share = ($info->{used_memory} - $info->{mem_not_counted_for_evict}) / $info->{maxmemory};
  my $remedy = "Raise the prop memory, or delete keys.";
  refuse("The data has reached maxmemory ($info->{maxmemory_human}), so Valkey refuses writes. $remedy", 2) if $share >= 0.99;
  refuse("The data takes over 90% of maxmemory ($info->{maxmemory_human}), at which Valkey refuses writes. $remedy") if $share >= 0.9;
}

sub lead_alone {
  my $leader = first { $_->{leads} } me(), peer_reports();
  refuse("member $leader->{number} leads, so no take-over is needed") if $leader;
  my $all = [me(), peer_reports()];
  my $better = first { newer($_, $all->[0], $all) > 0 } @$all;
  refuse("member $better->{number} has newer data; run this command there") if $better;
  refuse("this member has no data; restore a backup with 'covey volumes restore'") if !me()->{dataTerm};
  write_text("/tmp/take-over", "");
  within(20, sub { me()->{leads} }) or refuse("the member does not lead: " . me()->{why});
  print "member $ENV{COVEY_MEMBER} is the primary\n";
}

my %commands = (
  "may-stop" => \&may_stop,
  "hand-over" => \&hand_over,
  "is-current" => \&is_current,
  "has-memory" => \&has_memory,
  "take-over" => \&lead_alone,
);
($commands{ $ARGV[0] // "" } // refuse("give one of: " . join ", ", sort keys %commands))->();

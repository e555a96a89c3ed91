#!/usr/bin/perl
# udp PORT: says who answers. udp PORT HOST: asks.
use strict;
use warnings;
use IO::Socket::INET;

my ($port, $host) = @ARGV;
my @end = defined $host ? (PeerAddr => "$host:$port") : (LocalPort => $port);
my $socket = IO::Socket::INET->new(Proto => "udp", @end) or die "$!\n";
my $text;
if (defined $host) {
    $socket->send("who");
    defined $socket->recv($text, 512) or die "$!\n";
    print $text;
    exit;
}
while (defined $socket->recv($text, 512)) {
    chomp(my $who = `cat /dev/shm/who`);
    $socket->send("$who:$port/udp\n");
}

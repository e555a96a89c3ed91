# Prints the tracked TCP connections over IPv4, with the words of /proc/net/nf_conntrack.
# The numbers are those of linux/netlink.h and linux/netfilter/nfnetlink_conntrack.h.
use strict;
use constant { AF_NETLINK => 16, SOCK_RAW => 3, NETLINK_NETFILTER => 12, AF_INET => 2 };
use constant { NLMSG_ERROR => 2, NLMSG_DONE => 3, CT_GET => 0x101, REQUEST_DUMP => 0x301 };
use constant { TUPLE_ORIG => 1, TUPLE_REPLY => 2, PROTOINFO => 4, PROTOINFO_TCP => 1, TCP_STATE => 1 };
use constant { TUPLE_IP => 1, V4_SRC => 1, V4_DST => 2, TUPLE_PROTO => 2, SRC_PORT => 2, DST_PORT => 3 };
my @states = qw(NONE SYN_SENT SYN_RECV ESTABLISHED FIN_WAIT CLOSE_WAIT LAST_ACK TIME_WAIT CLOSE SYN_SENT2);

# Returns the values by their types. The two highest bits of a type are flags.
sub attributes {
  my ($bytes, %found) = @_;
  for (my $at = 0; $at < length($bytes // "");) {
    my ($length, $type) = unpack("SS", substr($bytes, $at, 4));
    $found{ $type & 0x3fff } = substr($bytes, $at + 4, $length - 4);
    $at += ($length + 3) & ~3;
  }
  return \%found;
}

sub ends {
  my ($ip, $ports) = map { attributes($_) } @{ attributes(shift) }{ (TUPLE_IP, TUPLE_PROTO) };
  return sprintf("src=%vd dst=%vd sport=%d dport=%d",
    @$ip{ (V4_SRC, V4_DST) }, map { unpack("n", $_) } @$ports{ (SRC_PORT, DST_PORT) });
}

socket(my $kernel, AF_NETLINK, SOCK_RAW, NETLINK_NETFILTER) or die "netlink: $!\n";
syswrite($kernel, pack("LSSLLCCn", 20, CT_GET, REQUEST_DUMP, 1, 0, AF_INET, 0, 0)) or die "netlink: $!\n";
while (sysread($kernel, my $messages, 65536)) {
  for (my $at = 0; $at < length($messages);) {
    my ($length, $type, $code) = unpack("LSx10l", substr($messages, $at, 20));
    if ($type == NLMSG_DONE || $type == NLMSG_ERROR) {
      exit 0 if $code == 0;
      $! = -$code;
      die "netlink: $!\n";
    }
    my $entry = attributes(substr($messages, $at + 20, $length - 20));
    $at += ($length + 3) & ~3;
    my $tcp = attributes($entry->{ +PROTOINFO })->{ +PROTOINFO_TCP } // next;
    my $state = $states[ ord(attributes($tcp)->{ +TCP_STATE }) ];
    print join(" ", "ipv4 2 tcp 6 0", $state, map { ends($entry->{$_}) } TUPLE_ORIG, TUPLE_REPLY), "\n";
  }
}
die "netlink: $!\n";

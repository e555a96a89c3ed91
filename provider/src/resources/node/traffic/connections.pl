# Asks the kernel by netlink, because some systems are built without /proc/net/nf_conntrack. The numbers
# are those of linux/netlink.h and linux/netfilter/nfnetlink_conntrack.h.
use strict;
use Socket qw(AF_INET AF_INET6 SOCK_RAW inet_ntop);
my ($netlink, $netfilter, $get, $dump, $error, $done) = (16, 12, 0x101, 0x301, 2, 3);

sub attributes {
  my ($bytes, %found) = @_;
  while (length $bytes >= 4) {
    my ($length, $type) = unpack "SS", $bytes;
    $found{$type & 0x3fff} = substr $bytes, 4, $length - 4;
    substr $bytes, 0, ($length + 3) & ~3, "";
  }
  return \%found;
}

sub show {
  my $entry = attributes(shift);
  my $original = attributes($entry->{1});
  my ($ip, $protocol) = map { attributes($original->{$_}) } 1, 2;
  my $name = { 6 => "tcp", 17 => "udp" }->{ord $protocol->{1}} or return;
  my ($family, @ends) = defined $ip->{1} ? (AF_INET, 1, 2) : (AF_INET6, 3, 4);
  printf "ip 0 %s src=%s dst=%s sport=%d dport=%d%s\n", $name,
    (map { inet_ntop($family, $ip->{$_}) } @ends), (map { unpack "n", $protocol->{$_} } 2, 3),
    unpack("N", $entry->{3}) & 2 ? "" : " [UNREPLIED]";
}

socket my $kernel, $netlink, SOCK_RAW, $netfilter or die "netlink: $!\n";
send $kernel, pack("LSSLLx4", 20, $get, $dump, 1, 0), 0 or die "netlink: $!\n";
while (sysread $kernel, my $bytes, 1 << 16) {
  while (length $bytes) {
    my ($length, $type) = unpack "LS", $bytes;
    exit 0 if $type == $done;
    $! = -unpack "x16l", $bytes and die "conntrack: $!\n" if $type == $error;
    show(substr $bytes, 20, $length - 20);
    substr $bytes, 0, ($length + 3) & ~3, "";
  }
}
die "netlink: $!\n";

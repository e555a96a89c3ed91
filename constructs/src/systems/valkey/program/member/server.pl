# Configures and commands this member's Valkey, through its local socket.
use strict;
use warnings;
use IO::Socket::UNIX;

my $socketPath = "/tmp/valkey.sock";
# A replica of this address keeps its data as it is, and gives it to nobody.
my @nowhere = ("127.0.0.1", 0);
my $connection;

sub sha256_of {
  my ($path) = @_;
  return qx(sha256sum $path) =~ /^([0-9a-f]{64}) / ? $1 : die "cannot read $path\n";
}

# The files of a password: the former values, the oldest first, and then the present one.
sub files_of { (glob("/run/secrets/$_[0].former-*"), "/run/secrets/$_[0]") }
sub hashes_of { join " ", map { "#" . sha256_of($_) } files_of($_[0]) }

# A primary that has not been replaced yet knows only a former one.
my @memberPasswords = map { read_text($_) } files_of("members");

# The server starts without a port. Only the primary opens it, so no client can stay with a replica.
sub write_config {
  my ($path) = @_;
  my @lines = (
    "include /run/secrets/settings.conf",
    "dir /data",
    "appendonly yes",
    "bind $ENV{HOST}",
    "port 0",
    "unixsocket $socketPath",
    "replicaof @nowhere",
    "min-replicas-max-lag 5",
    "primaryuser covey",
    "primaryauth $memberPasswords[0]",
    "user covey on " . hashes_of("members") . " ~* &* +\@all",
    # Queue libraries find their workers by CLIENT LIST.
    "user default on " . hashes_of("password") . " ~* &* +\@all -\@admin +client|list",
  );
  write_text($path, join "", map { "$_\n" } @lines);
}

sub reply {
  my $line = <$connection> // do { undef $connection; die "Valkey has closed its socket\n" };
  my ($kind, $text) = $line =~ /^(.)(.*)\r\n/;
  die "Valkey says: $text\n" if $kind eq "-";
  return $text if $kind ne '$';
  read $connection, my $bulk, $text + 2;
  return $bulk;
}

# Dies if Valkey refuses, or does not run.
sub command {
  my @words = @_;
  if (!$connection) {
    $connection = IO::Socket::UNIX->new(Peer => $socketPath) or die "Valkey has not opened its socket yet\n";
    eval { command("auth", "covey", read_text("/run/secrets/members")) } or do { undef $connection; die $@ };
  }
  print {$connection} "*${\ scalar @words}\r\n", map { "\$${\ length}\r\n$_\r\n" } @words;
  return reply();
}

sub info { return { command("info", @_) =~ /^(\w+):(.*)\r$/mg } }

sub valkey_facts {
  my $info = info(qw(replication persistence));
  return {
    isPrimary => $info->{role} eq "master",
    isLinked => ($info->{master_link_status} // "") eq "up",
    isDetached => ($info->{master_port} // "") eq $nowhere[1],
    isLoading => $info->{loading} || $info->{async_loading},
    isCopying => $info->{master_sync_in_progress},
    isRewriting => $info->{aof_rewrite_in_progress} || $info->{aof_rewrite_scheduled},
    goodReplicas => $info->{min_slaves_good_slaves},
    replid => $info->{master_replid},
    offset => $info->{master_repl_offset},
  };
}

sub try_next_password {
  return if @memberPasswords < 2;
  push @memberPasswords, shift @memberPasswords;
  command(qw(config set primaryauth), $memberPasswords[0]);
}

sub become_primary {
  my ($replicasNeeded) = @_;
  command(qw(config set min-replicas-to-write), $replicasNeeded);
  command(qw(replicaof no one));
  command(qw(config set port), $ENV{VALKEY_PORT});
}

# The clients go first. They would get READONLY for ever, but after a cut they connect again.
sub become_replica {
  my ($address) = @_;
  command(qw(config set port 0 min-replicas-to-write 0));
  command(qw(client kill user default));
  command("replicaof", $address ? ($address, $ENV{VALKEY_PORT}) : @nowhere);
}

1;

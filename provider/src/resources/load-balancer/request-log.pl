# Reads HAProxy's record of each request (request-log.ts). It prints the failed ones, or all, and
# counts all for the node's agent. HAProxy never waits for this program.
use strict;
use IO::Socket::UNIX;
my ($logs_all, $socket, $failures_kept) = ($ENV{LOGGED} eq "all", @ENV{qw(SOCKET FAILURES)});
my @bounds_ms = split /,/, $ENV{BOUNDS_MS};
# One byte for each millisecond holds the number of its bucket.
my $bucket_of = "";
$bucket_of .= chr($_) x ($bounds_ms[$_] + 1 - length $bucket_of) for 0 .. $#bounds_ms;
$| = 1;
$SIG{PIPE} = "IGNORE";

# HAProxy drops the records that do not fit into the pipe. 1031 is F_SETPIPE_SZ.
my $pipe_bytes = fcntl(STDIN, 1031, 1 << 20) || 1 << 16;
unlink $socket;
my $listener = IO::Socket::UNIX->new(Local => $socket, Listen => 5) or die "$socket: $!\n";

# By HAProxy's termination state, or by its first letter (configuration manual, 8.5).
my %causes = (
  "-" => "the instance answered",
  SC => "the instance refused the connection",
  sC => "the connection to the instance timed out (connectTimeout)",
  SH => "the instance closed the connection without an answer",
  sH => "the instance's answer timed out (serverTimeout)",
  PH => "the instance's answer was invalid, or its headers were too large (maxHeaderBytes)",
  S => "the instance broke off its answer",
  s => "the instance timed out during its answer (serverTimeout)",
  C => "the client closed the connection",
  c => "the client timed out (clientTimeout)",
  PR => "the load balancer refused the request",
  L => "the load balancer answered",
  R => "the load balancer ran out of memory or connections",
);

# By service: the histogram of response times, their sum, the number of errors, and the last failures.
my (%times, %total_ms, %errors, %failures);
my (%service_of, $agent);
my ($unread, $unsent, $reported_s, $warned_s) = ("", "", 0, 0);

# A client's text must not add a field to the line, nor act on a terminal or a chat.
sub plain { $_[0] =~ s/([^\w.~:\/%+=,-])/sprintf "%%%02X", ord $1/ger }
sub from_hex { $_[0] =~ /^\w/ ? plain(pack "H*", $_[0]) : "-" }

# The target is the backend, and the route of the domain as BACKEND/SERVICE. A rule's backend is
# named SERVICE.MODE. A request that the listener has refused or redirected has no service.
sub service_in {
  return $_[0] =~ /^([^ .]+)\./ ? $1 : $_[0] =~ m{^(\S+) \1/([^/ ]+)} ? $2 : "-";
}

sub time_of {
  my ($second, $minute, $hour, $day, $month, $year) = gmtime $_[0];
  return sprintf "%d-%02d-%02dT%02d:%02d:%02d", $year + 1900, $month + 1, $day, $hour, $minute, $second;
}

# Counts an error, and returns the request's line for the log, if it has one.
sub judge {
  my ($service, $status, $state, $ms, $details) = @_;
  my ($second, $milli, $handshake_ms, $idle_ms, $server, $instance, $id, $host, $client, $method, $path) = split / /, $details;
  # HAProxy may note 503 for a client that left before any answer. nginx calls that 499.
  $status = 499 if $state =~ /^C[QCH]/;
  my $is_broken = $state =~ /^[Ss]D/ && $status != 101;
  # No app sees such a request, so only this log can tell of it. Newer versions answer 414 or 431.
  my $is_unreadable = $state eq "PR" && $status =~ /^4(00|14|31)$/;
  return "" unless $status >= 499 || $is_broken || $is_unreadable || $logs_all;
  # HAProxy's time is that of the connection, or of its previous request.
  $milli += $handshake_ms + $idle_ms if $idle_ms >= 0;
  ($second, $milli) = ($second + int($milli / 1000), sprintf "%03d", $milli % 1000);
  my $cause = $causes{$state} // $causes{substr $state, 0, 1} // "HAProxy ended it in the state $state";
  $cause = "the service has no ready instance" if $status == 503 && $server =~ /^</ && $service ne "-";
  $cause = "the request was invalid, or its headers were too large (maxHeaderBytes)" if $is_unreadable;
  ($method, $path) = ("-", "-") if $method eq "<BADREQ>";
  $instance = "-" if $instance =~ /^-/;
  # HAProxy writes some bytes as #XX. A session's id may follow a semicolon.
  $path = plain($path =~ s/(;|#23).*//r =~ tr/#/%/r);
  ($id, $host, $method) = (from_hex($id), from_hex($host), plain($method));
  if ($status >= 500) {
    $errors{$service}++;
    my $last = $failures{$service} //= [];
    my $why = $state eq "--" ? "" : qq(,"cause":"$cause");
    push @$last, qq({"atMs":$second$milli,"tookMs":$ms,"id":"$id","status":$status,"method":"$method","path":"$path"$why});
    shift @$last if @$last > $failures_kept;
  }
  my ($time, $from) = (time_of($second), $logs_all ? " client=$client" : "");
  return qq(request time=$time.${milli}Z id=$id service=$service status=$status method=$method host=$host path=$path instance=$instance ms=$ms$from cause="$cause"\n);
}

# Returns false once HAProxy has ended.
sub read_records {
  my $bytes = sysread(STDIN, $unread, $pipe_bytes, length $unread) or return 0;
  my ($records, $lines) = (substr($unread, 0, rindex($unread, "\n") + 1, ""), "");
  while ($records =~ /^(\S+ \S+) (-?\d+) (\S\S) (\d+) (-?\d+) (.*)/gm) {
    my $service = $service_of{$1} //= service_in("$1");
    # The time of a download or a stream says little about the service.
    my $ms = $5 > 0 && $5 <= $4 ? $4 - $5 : $4;
    $times{$service}[$ms > $bounds_ms[-1] ? @bounds_ms : vec $bucket_of, $ms, 8]++;
    $total_ms{$service} += $ms;
    $lines .= judge($service, "$2", "$3", "$4", "$6") if $2 >= 500 || $3 ne "--" || $logs_all;
  }
  if ($bytes > 0.9 * $pipe_bytes && time - $warned_s >= 60) {
    $lines .= "covey: requests come faster than they can be logged and counted, so some may be missing: add instances of the load balancer\n";
    $warned_s = time;
  }
  print $lines;
  # Waking for each request would cost more than counting it.
  select undef, undef, undef, 0.02 if $bytes < $pipe_bytes / 16;
  return $records !~ /^end$/m;
}

sub report_of {
  my ($service) = @_;
  my ($counts, $errors) = (join(",", map { $_ // 0 } @{$times{$service}}), $errors{$service} // 0);
  my $last = join ",", @{$failures{$service} // []};
  return qq({"service":"$service","errors":$errors,"totalMs":$total_ms{$service},"buckets":[$counts],"failures":[$last]}\n);
}

# The counts add up here for as long as no agent takes them.
sub report {
  if ($unsent eq "") {
    $unsent = join "", map { report_of($_) } grep { $_ ne "-" } keys %times;
    %times = %total_ms = %errors = %failures = ();
  }
  my $bytes = syswrite $agent, $unsent;
  if (defined $bytes) { substr $unsent, 0, $bytes, "" }
  elsif (!$!{EAGAIN}) { undef $agent }
  $reported_s = time;
}

sub has_news { $agent && (%times || $unsent ne "") }

my $inputs = "";
vec($inputs, $_, 1) = 1 for 0, fileno $listener;
while (1) {
  next if select(my $ready = $inputs, undef, undef, has_news() ? 1 : undef) < 0;
  if (vec $ready, fileno $listener, 1) {
    $agent = $listener->accept;
    $agent->blocking(0) if $agent;
  }
  last if vec($ready, 0, 1) && !read_records();
  report() if has_news() && time != $reported_s;
}

# The container ends with this program, so it waits until the last counts have left the container.
$SIG{ALRM} = sub { exit };
alarm 2;
$agent->blocking(1) if $agent;
report() while has_news();
sysread $agent, $unread, 1 if $agent && shutdown $agent, 1;

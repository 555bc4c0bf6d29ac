# Counts the HTTP/1 requests in the outgoing packets that a firewall rule copies to an NFLOG group. It needs only perl-base.
#   perl requests.pl FILE GROUP
# Until SIGUSR1 no client runs, so every kind of request seen is a health check. A kind is the method, the path, the header
# names and the User-Agent. For each tenth of a second and address, FILE gets the line "NANOS ADDRESS REQUESTS CHECKS UNOPENED",
# where UNOPENED is the change in the number of connection attempts that never got past their SYN.
use strict;
use warnings;
use Socket;

my ($file, $group) = @ARGV;
my ($AF_NETLINK, $NETLINK_NETFILTER, $SO_RCVBUFFORCE, $ENOBUFS, $PAYLOAD) = (16, 12, 33, 105, 9);
my $STEP = 100_000_000;

sub uptime {
    open(my $in, '<', '/proc/uptime') or die "/proc/uptime: $!\n";
    return int((split ' ', <$in>)[0] * 1e9);
}

# perl-base cannot read the monotonic clock of the history, so the probe reads it once.
my ($clock) = `faultline-probe now` =~ /(\d+)/ or die "the probe does not report the time\n";
my $clock_ahead = $clock - uptime();

socket(my $log, $AF_NETLINK, SOCK_RAW, $NETLINK_NETFILTER) or die "no netlink socket: $!\n";
setsockopt($log, SOL_SOCKET, $SO_RCVBUFFORCE, 8 << 20);
setsockopt($log, SOL_SOCKET, SO_RCVTIMEO, pack('l!l!', 0, 200_000));
# Binds to the group, and asks for the first 2048 bytes of each packet without batching.
my $config = pack('CCn SSCx3 SSNCx3 SSN', 0, 0, $group, 5, 1, 1, 10, 2, 2048, 2, 8, 5, 1);
send($log, pack('LSSLL', 16 + length($config), 0x401, 5, 1, 0) . $config, 0) or die "netlink: $!\n";
defined recv($log, my $answer, 65536, 0) or die "netlink: $!\n";
die "the kernel offers no NFLOG\n" if unpack('x4 S', $answer) == 2 && unpack('x16 l', $answer) != 0;

my ($running, $learning, $step) = (1, 1, 0);
my (%checks, %flows, %counts);
$SIG{TERM} = sub { $running = 0 };
$SIG{USR1} = sub { $learning = 0 };
open(my $out, '>', "$file.part") or die "$file.part: $!\n";

sub flush {
    print $out join(' ', $step, $_, map { $_ // 0 } @{ $counts{$_} }[0 .. 2]), "\n" for sort keys %counts;
    %counts = ();
}

sub count {
    my ($packet) = @_;
    my $address = inet_ntoa(substr($packet, 16, 4));
    my $tcp = substr($packet, 4 * (ord($packet) & 15));
    my ($ports, $sequence, $offset, $flags) = unpack('N N x4 C C', $tcp);
    my $flow = $flows{"$address $ports"} //= { syn => -1, request => -1, open => 1 };
    if ($flags & 2) {
        $counts{$address}[2]++ if $flow->{syn} != $sequence;
        %$flow = (syn => $sequence, request => $sequence, open => 0);
        return;
    }
    $counts{$address}[2]-- unless $flow->{open}++;
    my ($line, $headers) = substr($tcp, 4 * ($offset >> 4)) =~ m{\A([A-Z]+ \S+) HTTP/1\.[01]\r\n(.*?)(?:\r\n\r\n|\z)}s or return;
    # A retransmission does not advance the sequence number.
    my $ahead = ($sequence - $flow->{request}) % 2**32;
    return if $flow->{syn} < 0 || $ahead == 0 || $ahead >= 2**31;
    $flow->{request} = $sequence;
    my $kind = join ' ', $line, $headers =~ /^(user-agent:[^\r]*|[^:\r\n]+)/gim;
    $checks{$kind} = 1 if $learning;
    $counts{$address}[ $checks{$kind} ? 1 : 0 ]++;
}

while ($running) {
    my $messages;
    if (!defined recv($log, $messages, 65536, 0)) {
        die "the counter fell behind and missed packets\n" if $! == $ENOBUFS;
        next;
    }
    my $now = uptime() + $clock_ahead;
    if ($now >= $step + $STEP) {
        flush();
        $step = $now - $now % $STEP;
    }
    while (length($messages) >= 20) {
        my ($length, $type) = unpack('LS', $messages);
        my $message = substr($messages, 0, ($length + 3) & ~3, '');
        for (my $at = 20; $type == 0x400 && $at + 4 <= $length;) {
            my ($size, $attribute) = unpack("x$at SS", $message);
            count(substr($message, $at + 4, $size - 4)) if $attribute == $PAYLOAD;
            $at += ($size + 3) & ~3;
        }
    }
}
flush();
close($out) && rename("$file.part", $file) or die "$file: $!\n";

# Names what the fence of this network namespace blocks, and answers the lookups that the engine's name server passes on. It needs only
# perl-base.
#   perl fence.pl serve PORT GROUP [NAME=ADDRESS]...
#       Goes to the background once it listens on that port and to that NFLOG group. Only the listed names exist.
#   perl fence.pl take
#       Prints "KIND HOST PORT COUNT" for each destination since the last call. KIND is CONNECTION, PACKET or LOOKUP.
use strict;
use warnings;
use POSIX qw(setsid);
use Socket qw(:DEFAULT MSG_DONTWAIT);

my $CONTROL_PATH = '/run/faultline/fence.sock';
my $CONTROL = pack_sockaddr_un($CONTROL_PATH);
my $DESTINATIONS_MAX = 200;
my ($A, $AAAA) = (1, 28);
my (%addresses, %counts);

sub count {
    my ($destination) = @_;
    $counts{$destination}++ if exists $counts{$destination} || keys %counts < $DESTINATIONS_MAX;
    return;
}

# The formats are those of RFC 1035, section 4.1.
sub answer {
    my ($query) = @_;
    my ($at, @labels) = (12);
    while ($at < length $query && (my $size = ord substr $query, $at, 1)) {
        push @labels, substr $query, $at + 1, $size;
        $at += $size + 1;
    }
    return if length $query < $at + 5;
    my $name = join('.', @labels) =~ s/[^A-Za-z0-9_.-]/?/gr;
    my $known = $addresses{lc $name};
    my $type = unpack 'n', substr $query, $at + 1, 2;
    # No service has an IPv6 address, so resolvers go on to ask for one under each search domain.
    count("LOOKUP $name 0") if !$known && @labels && $type != $AAAA;
    my @records = map { pack 'nnnNn/a*', 0xC00C, $A, 1, 60, inet_aton($_) } @{$known && $type == $A ? $known : []};
    my $flags = $known ? 0x8580 : 0x8583;    # an authoritative reply, with NOERROR or NXDOMAIN
    return join '', pack('a2n5', $query, $flags, 1, scalar @records, 0, 0), substr($query, 12, $at - 7), @records;
}

sub answer_over_tcp {
    my ($server) = @_;
    accept(my $caller, $server) or return;
    setsockopt($caller, SOL_SOCKET, SO_RCVTIMEO, pack 'l!l!', 1, 0);
    if (read($caller, my $size, 2)) {
        read $caller, my $query, unpack('n', $size) // 0;
        print {$caller} pack 'n/a*', answer($query) // '';
    }
    close $caller;
    return;
}

sub count_packet {
    my ($packet) = @_;
    my ($version, $protocol, $address) = unpack 'C x8 C x6 a4', $packet;
    my $port_at = ($version & 15) * 4 + 2;
    my $has_port = ($protocol == 6 || $protocol == 17) && length $packet >= $port_at + 2;
    my $port = $has_port ? unpack('n', substr $packet, $port_at, 2) : 0;
    count(join ' ', $protocol == 6 ? 'CONNECTION' : 'PACKET', inet_ntoa($address), $port);
    return;
}

# The numbers in this function and the next are those of linux/netlink.h and linux/netfilter/nfnetlink_log.h.
sub open_log {
    my ($group) = @_;
    socket(my $log, 16, SOCK_RAW, 12) or return;
    my $bind = pack 'SS C x3', 5, 1, 1;
    my $copy_headers = pack 'SS N C x3', 10, 2, 80, 2;
    my $body = pack('CCn', AF_INET, 0, $group) . $bind . $copy_headers;
    send($log, pack('LSSLL', 16 + length $body, 0x401, 1, 0, 0) . $body, 0) or return;
    return $log;
}

sub read_log {
    my ($log) = @_;
    defined recv($log, my $messages, 65536, MSG_DONTWAIT) or return 0;
    while (length $messages >= 16) {
        my ($size, $type) = unpack 'LS', $messages;
        my $at = 20;
        while ($type == 0x400 && $at < $size) {
            my ($length, $attribute) = unpack 'SS', substr $messages, $at, 4;
            count_packet(substr $messages, $at + 4, $length - 4) if $attribute == 9;
            $at += ($length + 3) & ~3;
        }
        substr $messages, 0, ($size + 3) & ~3, '';
    }
    return 1;
}

sub report {
    my ($control, $log) = @_;
    accept(my $caller, $control) or return;
    for (1 .. 10_000) {
        last if !$log || !read_log($log);
    }
    print {$caller} map { "$_ $counts{$_}\n" } sort keys %counts;
    %counts = ();
    close $caller;
    return;
}

sub detach {
    exit if fork() // die "fork: $!\n";
    setsid();
    open STDIN,  '<', '/dev/null' or die "/dev/null: $!\n";
    open STDOUT, '>', '/dev/null' or die "/dev/null: $!\n";
    open STDERR, '>', '/dev/null' or die "/dev/null: $!\n";
    return;
}

sub serve {
    my ($port, $group, @names) = @_;
    for (@names) {
        my ($name, $address) = split /=/;
        push @{$addresses{$name}}, $address;
    }
    socket(my $resolver, PF_INET, SOCK_DGRAM, 0) or die "socket: $!\n";
    bind($resolver, pack_sockaddr_in($port, INADDR_ANY)) or die "port $port: $!\n";
    socket(my $streams, PF_INET, SOCK_STREAM, 0) or die "socket: $!\n";
    bind($streams, pack_sockaddr_in($port, INADDR_LOOPBACK)) && listen($streams, SOMAXCONN) || die "port $port: $!\n";
    unlink $CONTROL_PATH;    # from an earlier start of this container
    socket(my $control, PF_UNIX, SOCK_STREAM, 0) or die "socket: $!\n";
    bind($control, $CONTROL) && listen($control, SOMAXCONN) || die "fence.sock: $!\n";
    my $log = open_log($group);
    local $0 = 'faultline-fence';
    local $SIG{PIPE} = 'IGNORE';
    detach();
    while (1) {
        my $readable = '';
        vec($readable, fileno $_, 1) = 1 for grep { $_ } $resolver, $streams, $control, $log;
        select($readable, undef, undef, undef) > 0 or next;
        read_log($log) if $log && vec $readable, fileno $log, 1;
        if (vec $readable, fileno $resolver, 1) {
            my $caller = recv $resolver, my $query, 4096, 0;
            my $reply = $caller && answer($query);
            send $resolver, $reply, 0, $caller if $reply;
        }
        answer_over_tcp($streams) if vec $readable, fileno $streams, 1;
        report($control, $log) if vec $readable, fileno $control, 1;
    }
    return;
}

sub take {
    socket(my $server, PF_UNIX, SOCK_STREAM, 0) or die "socket: $!\n";
    connect($server, $CONTROL) or die "fence.sock: $!\n";
    print <$server>;
    return;
}

shift eq 'serve' ? serve(@ARGV) : take();

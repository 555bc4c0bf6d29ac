#!/usr/bin/perl
# Connects a node with the PID namespace of its application container, through a socket in the network that they share.
#   faultline-inside serve        is the helper in that namespace; the other forms run on the node
#   faultline-inside attach       makes the namespace's /proc readable at /run/faultline/proc
#   faultline-inside main         prints the directory there of the image's own process, which is not the engine's init
#   faultline-inside COMMAND...   runs a command of the node image in the namespace; exits with 4 if that has ended
# A link to this file runs the command of the link's name. It loads no modules, because a kill waits for it.
use strict;

my ($AF_UNIX, $SOCK_SEQPACKET, $SOL_SOCKET, $SCM_RIGHTS, $SO_PEERCRED) = (1, 5, 1, 1, 17);
my ($F_SETFL, $F_SETOWN, $O_ASYNC) = (4, 8, 0x2000);
my ($PTRACE_ATTACH, $PTRACE_SEIZE, $PTRACE_O_EXITKILL) = (16, 0x4206, 0x100000);
my ($SENDMSG, $RECVMSG, $PTRACE) = -d '/lib/x86_64-linux-gnu' ? (46, 47, 101) : (211, 212, 117);
my $ADDRESS = pack 'S a*', $AF_UNIX, "\0faultline-inside";
my $PROC = '/run/faultline/proc';

# Sends or receives a text with file descriptors, and returns both. To receive, pass placeholders of the right size.
sub transfer {
    my ($call, $socket, $text, @files) = @_;
    my $rights = pack 'Q i i i* x!8', 16 + 4 * @files, $SOL_SOCKET, $SCM_RIGHTS, @files;
    my $vector = pack 'P Q', $text, length $text;
    my $header = pack 'x16 P Q P Q x8', $vector, 1, $rights, length $rights;
    my $size = syscall $call, fileno $socket, $header, 0;
    return $size > 0 ? (substr($text, 0, $size), unpack 'x16 i' . @files, $rights) : ();
}

# The kernel drops SIGKILL and SIGSTOP for process 1 from its own namespace, but not those that a tracer leaves behind
# when it exits. "docker kill" would wait for the exit, which a call that the disk holds prevents.
sub trace_and_leave {
    my ($request, $options) = @_;
    for (1 .. 100) {    # Reading a clock traces the process for a moment.
        my $tracer = fork // die "fork: $!\n";
        exit(syscall($PTRACE, $request, 1, 0, $options) != 0) unless $tracer;
        waitpid $tracer, 0;
        return 1 if $? == 0;
        select undef, undef, undef, 0.02;
    }
    die "process 1 cannot be traced, which a kill or a pause needs\n";
}

sub signal {
    my ($signal, $pid) = @_;
    return trace_and_leave($PTRACE_ATTACH, 0) if $pid == 1 && $signal =~ /^-(19|(SIG)?STOP)$/;
    return system('kill', $signal, $pid) == 0 unless $pid == 1 && $signal =~ /^-(9|(SIG)?KILL)$/;
    # The kernel would kill the other processes only after that exit.
    return trace_and_leave($PTRACE_SEIZE, $PTRACE_O_EXITKILL) && kill 'KILL', -1;
}

sub execute {
    my ($program, @arguments) = @_;
    exec { $program } $program, @arguments or die "$program: $!\n" unless $program =~ /^p?kill$/;
    splice @arguments, 0, 2, "-$arguments[1]" if "$program $arguments[0]" =~ /^kill -s$| --signal$/;
    my $signal = $arguments[0] =~ /^-(\d|[A-Z]{2})/ ? shift @arguments : '-TERM';
    if ($program eq 'pkill') {
        open my $found, '-|', 'pgrep', @arguments or die "pgrep: $!\n";
        chomp(@arguments = <$found>);
    }
    exit !grep { signal($signal, $_) } @arguments;
}

sub answer {
    my ($client) = @_;
    # The application's own processes must not get the helper's capabilities. Those of the node have no ID here.
    my ($pid, $user) = unpack 'i i', getsockopt $client, $SOL_SOCKET, $SO_PEERCRED;
    return if $pid != 0 || $user != 0;
    my ($request, $out, $err) = transfer($RECVMSG, $client, "\0" x 65536, -1, -1) or return;
    open STDOUT, '>&', $out and open STDERR, '>&', $err and open my $proc, '<', '/proc' or die "open: $!\n";
    my $command = fork // die "fork: $!\n";
    execute(split /\0/, $request, -1) unless $command;
    # SIGIO ends the command if the client hangs up at its timeout.
    fcntl $client, $F_SETOWN, $command;
    fcntl $client, $F_SETFL, $O_ASYNC;
    waitpid $command, 0;
    transfer($SENDMSG, $client, '' . ($? & 127 ? 128 + ($? & 127) : $? >> 8), fileno $proc);
}

# The helper reaps its own children, because some servers take the exit of an unknown child for a crash.
sub serve {
    my ($socket) = @_;
    $0 = 'faultline';
    $SIG{$_} = 'IGNORE' for qw(CHLD HUP INT QUIT TERM USR1 USR2);
    bind $socket, $ADDRESS and listen $socket, 64 or die "listen: $!\n";
    while (1) {
        accept my $client, $socket or next;
        next if fork // 1;
        $SIG{CHLD} = 'DEFAULT';
        answer($client);
        exit;
    }
}

# Mounting would need SYS_ADMIN, so a process keeps the directory as its working directory until the namespace ends.
sub attach {
    my ($proc) = @_;
    chdir "/proc/self/fd/$proc" or die "chdir: $!\n";
    if (my $holder = fork // die "fork: $!\n") {
        unlink $PROC;
        return symlink("/proc/$holder/cwd", $PROC) || die "$PROC: $!\n";
    }
    close $_ for *STDIN, *STDOUT, *STDERR;
    sleep 1 while -e '1/stat';
}

sub first_line { open my $file, '<', shift or return ''; return scalar <$file> }

# A pattern that matches nothing in the application may mean a process that a fault started on the node.
# An ID, as in "pkill -P 1", must mean such a process too.
sub retry_on_node {
    return if grep { /^(?:-[Pp]|--\w+=)?(\d+)$/ && !started_on_node($1) } @ARGV;
    exec "/usr/bin/$1", @ARGV if $0 =~ m{/(pkill|pgrep|pidof|ps)$};
}

# Both namespaces may have an ID. It means the node's process only if a command of the harness started that one.
sub started_on_node {
    local $/;
    return first_line("/proc/$_[0]/environ") =~ /\bSSH_CONNECTION=/;
}

my @command = ($0 =~ m{/(p?kill|pgrep|pidof|ps|faultline-clock)$}, @ARGV);
exec '/bin/kill', @ARGV if $0 =~ m{/kill$} && !grep { $_ eq '1' || /^\d+$/ && -e "$PROC/$_" && !started_on_node($_) } @ARGV;
if ("@command" eq 'main') {
    my $below_init = first_line("$PROC/1/comm") =~ /^(docker|podman)-init$/;
    print "$PROC/", $below_init && first_line("$PROC/1/task/1/children") =~ /(\d+)/ ? $1 : 1, "\n";
    exit;
}
socket my $socket, $AF_UNIX, $SOCK_SEQPACKET, 0 or die "socket: $!\n";
serve($socket) if "@command" eq 'serve';
unless (connect $socket, $ADDRESS) {
    retry_on_node();
    warn "the application container has exited, or its helper was killed\n";
    exit 4;
}
transfer($SENDMSG, $socket, "@command" eq 'attach' ? 'true' : join("\0", @command), 1, 2);
# The helper ends with process 1, so a fatal signal may get no answer.
my ($code, $proc) = transfer($RECVMSG, $socket, "\0" x 8, -1) or exit($command[0] =~ /^p?kill$/ ? 0 : 4);
attach($proc) if "@command" eq 'attach';
retry_on_node() if $code == 1;
exit $code;

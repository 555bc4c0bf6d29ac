# power-failures.pl DIRECTORY SEED ROUNDS [IMAGE]: makes random file calls, some on a full disk, and cuts the power after each round.
# It prints each result, and the files that survive. The directory is on faultline-disk, or a new ext4 in the image is mounted there.
use strict;
use Fcntl;
use POSIX ();

my ($top, $seed, $rounds, $image) = @ARGV;
srand $seed;
my %number;
@number{qw(fsync fdatasync fallocate)} = (POSIX::uname())[4] eq 'aarch64' ? (82, 83, 47) : (74, 75, 285);
my ($BLOCK, $EXT4_IOC_SHUTDOWN, $NOLOGFLUSH) = (4096, 0x8004587d, 2);

sub pick { $_[rand @_] }
sub path { pick qw(a b c d/a) }
sub blocks { $BLOCK * int rand $_[0] }
sub run { system($_[0]) == 0 or die "failed: $_[0]" }
sub call { my ($name, $file, @arguments) = @_; syscall($number{$name}, fileno $file, @arguments) == 0 }
sub opened { sysopen my $file, $_[0], $_[1] or die "$_[0]: $!"; $file }
sub files { grep { -f } glob '[abc] d/* marks/*' }
sub mount { run "mount -o loop,commit=3600,noatime $image $top" }

# Writes end at block boundaries. Within its last block, ext4 may commit the size of an append without the bytes, as "reorder" does.
# No space is reserved beyond the end of a file, because ext4 gives that up when a write fails.
# A hole is punched between two syncs, because a file system may write back the pages around it, but need not.
my %calls = (
    write => sub { my $skip = pick(0, 100); sysseek $_[0], blocks(3) + $skip, 0; syswrite $_[0], pick('a' .. 'z') x ($BLOCK - $skip) },
    truncate => sub { truncate $_[0], $BLOCK + blocks(4) },
    fallocate => sub { call 'fallocate', $_[0], 0, 0, (-s $_[0]) + $BLOCK },
    punch => sub { call('fsync', $_[0]) and call('fallocate', $_[0], 3, blocks(3), $BLOCK) and call 'fsync', opened('marks', O_RDONLY) },
    fsync => sub { call 'fsync', $_[0] },
    fdatasync => sub { call 'fdatasync', $_[0] },
    dirsync => sub { call 'fsync', opened('marks', O_RDONLY) },
    touch => sub { utime undef, undef, $_[0] },
    rename => sub { my $to = path(); -e $to or rename $_[1], $to },
    link => sub { link $_[1], path() },
    unlink => sub { unlink $_[1] },
);

sub step {
    my ($name, $path) = (pick(@_), path());
    my $file = opened($path, O_RDWR | O_CREAT);
    print "$name $path ", $calls{$name}->($file, $path) ? 'ok' : "failed: $!", "\n";
}

sub steps_on_full_disk {
    run $image ? 'for i in 1 2; do dd if=/dev/zero bs=4k >> filler 2> /dev/null; sync filler; done' : 'faultline-disk full 0';
    step(qw(write write write fdatasync fsync)) for 1 .. 8;
    run $image ? 'rm filler' : 'faultline-disk clear';
    run 'sync -- ' . join ' ', files(), '.';
}

sub cut_power {
    chdir '/';
    if ($image) {
        ioctl opened($top, O_RDONLY), $EXT4_IOC_SHUTDOWN, my $flags = pack 'L', $NOLOGFLUSH or die "shutdown: $!";
        run "umount $top";
        mount();
    } else {
        run 'faultline-disk lose > /dev/null';
    }
    chdir $top or die "$top: $!";
}

if ($image) {
    run "mkfs.ext4 -q -F -b $BLOCK -E lazy_itable_init=0 $image";
    mount();
}
chdir $top and mkdir 'd' and mkdir 'marks' or die "$top: $!";
for my $round (1 .. $rounds) {
    steps_on_full_disk() if $round % 4 == 0;
    unlink glob 'marks/*';
    opened('marks/0', O_CREAT);
    run 'sync marks';
    my $inode = (stat 'marks/0')[1];
    for my $step (1 .. 8) {
        # The name that survives shows which call last committed the journal.
        rename 'marks/' . ($step - 1), "marks/$step" or die "mark $step: $!";
        select undef, undef, undef, 0.011 if $image; # Within one tick of the clock, a write does not change the file's time.
        step(qw(write write write fdatasync fdatasync fsync), sort keys %calls);
    }
    cut_power();
    for my $path (files()) {
        sysread opened($path, O_RDONLY), my $bytes, 1 << 20;
        print "round $round left $path: ", $bytes =~ s/((.)\2*)/ord($2) . 'x' . length($1) . ' '/gesr, "\n";
        print "inode number changed\n" if $path =~ /marks/ and (stat $path)[1] != $inode;
    }
}
run 'rm -rf a b c d marks';
chdir '/';
run "umount $top" if $image;

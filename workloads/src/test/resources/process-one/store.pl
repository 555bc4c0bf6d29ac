# An HTTP store of numbers without a handler for SIGTERM. Its seeded bug: it deletes everything if the clock jumps ahead.
use strict;
use warnings;
use IO::Socket::INET;

$| = 1;
$SIG{PIPE} = 'IGNORE';
my $started = time;
my $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 64, ReuseAddr => 1) or die "8080: $!\n";
print "listening as process $$\n";
while (1) {
    my $client = $server->accept or next;
    my $request = do { local $/ = "\r\n\r\n"; <$client> } // next;
    unlink '/items' if time - $started > 600;
    open my $items, '+>>', '/items' or die "/items: $!\n";
    print $items "$1\n" if $request =~ m{^POST /items/(\d+)};
    seek $items, 0, 0;
    my $body = '[' . join(',', <$items>) . ']';
    print $client "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " . length($body) . "\r\n\r\n$body";
}

# Times a fixed amount of disk and CPU work on this host. Replication lag alone cannot tell one slow host from two, or
# from heavy load. The work runs in a child process, because a slow disk can block it for many seconds.
package SpeedTest;
use strict;
use warnings;
use Fcntl qw(O_CREAT O_SYNC O_WRONLY);
use IO::Select;
use List::Util qw(max);
use POSIX qw(_exit);
use Time::HiRes qw(CLOCK_MONOTONIC CLOCK_PROCESS_CPUTIME_ID clock_gettime);

my ($WRITES, $CPU_SECONDS) = (5, 0.02);
my $MAX_AGE_MS = 2000;
# An unfinished test says nothing about the host until it has taken this long. Above the limit in SlowNodeRules.
my $OVERDUE_MS = 300;

sub read_clock_ms { return int(1000 * clock_gettime(CLOCK_MONOTONIC)) }

# $path is a scratch file on the database's disk.
sub new {
    my ($class, $path) = @_;
    return bless { path => $path, ended_at => -$MAX_AGE_MS }, $class;
}

sub run_work {
    my ($path) = @_;
    sysopen my $file, $path, O_WRONLY | O_CREAT | O_SYNC or return 0;
    for (1 .. $WRITES) { syswrite $file, 'x' x 4096 or return 0 }
    1 while clock_gettime(CLOCK_PROCESS_CPUTIME_ID) < $CPU_SECONDS;
    return 1;
}

# Starts a test, unless one is running or ended less than $interval_ms ago.
sub start {
    my ($self, $interval_ms) = @_;
    return if $self->{child} || read_clock_ms() - $self->{ended_at} < $interval_ms;
    $self->{started_at} = read_clock_ms();
    my $pid = open(my $child, '-|') // return;
    if ($pid == 0) {
        syswrite STDOUT, read_clock_ms() - $self->{started_at} if run_work($self->{path});
        _exit(0);
    }
    $self->{child} = $child;
}

# Returns the latest test's duration, or the time so far of an overdue one. Undefined if no recent test succeeded.
sub read_ms {
    my ($self) = @_;
    if ($self->{child} && IO::Select->new($self->{child})->can_read(0)) {
        @$self{qw(result_ms ended_at)} = (scalar readline($self->{child}), read_clock_ms());
        close delete $self->{child};
    }
    my $result_ms = read_clock_ms() - $self->{ended_at} < $MAX_AGE_MS ? $self->{result_ms} : undef;
    my $running_ms = $self->{child} ? read_clock_ms() - $self->{started_at} : 0;
    return $running_ms >= $OVERDUE_MS ? max($running_ms, $result_ms // 0) : $result_ms;
}

1;

# Decides whether one of two Galera nodes is in service. Does no I/O: watch-slow-node supplies the observations.
#
# A node is `in`, `behind` (still in service) or `out`. It goes out only from `behind`, and only if its peer is `in`.
# The caller publishes each state before it reads the peer's again. So of two nodes that decide at once, at least one
# sees that the other is not `in`, and they are never both out.
#
# A node that is out defers flushing: it writes its log once a second instead of at each commit. So it keeps up even on
# a slow disk, and can take over at once if its peer dies. It must not acknowledge commits meanwhile.
package SlowNodeRules;
use strict;
use warnings;
use List::Util qw(min);

# Longer than a burst of writes delays a healthy node, and than the peer needs to notice that it is slow too.
my $MIN_SLOW_SECONDS = 1;
# A host is slow if its speed test takes this long. The test needs at least 300 ms on a twentieth of a CPU, and 400 ms
# on a disk of ten writes a second.
my $SLOW_TEST_MS = 250;
# Keeps both nodes in service if they are similar, on either side of that limit.
my $MIN_SLOWDOWN_FACTOR = 4;
# A host that was slow has recovered after this long.
my $MIN_HEALTHY_SECONDS = 5;
# The minimum time out of service doubles with each relapse, so that an intermittent fault rarely causes a pause.
my ($FIRST_HOLD_SECONDS, $MAX_HOLD_SECONDS, $RELAPSE_SECONDS) = (10, 40, 300);

sub new {
    my ($class) = @_;
    return bless { state => 'in', defers_flush => 0 }, $class;
}

# Returns false for a donor, a joiner, a desynced node, and one that is stopping or did not respond.
sub is_synced {
    my ($node) = @_;
    return ($node->{phase} // '') eq 'running'
        && ($node->{wsrep_cluster_status} // '') eq 'Primary'
        && ($node->{wsrep_local_state} // '') eq '4';
}

sub is_fast {
    my ($node) = @_;
    return defined $node->{speed_test_ms} && $node->{speed_test_ms} < $SLOW_TEST_MS;
}

sub is_much_slower {
    my ($local, $peer) = @_;
    my $local_ms = $local->{speed_test_ms} // 0;
    return is_fast($peer) && $local_ms >= $SLOW_TEST_MS && $local_ms >= $MIN_SLOWDOWN_FACTOR * $peer->{speed_test_ms};
}

# Takes one poll's observations. $now is in seconds. $local and $peer are the agents' responses, empty if there was
# none. Returns the next state, and whether to defer flushing.
sub update {
    my ($self, $now, $local, $peer) = @_;
    $self->update_state($now, $local, $peer);
    $self->update_deferral($local, $peer);
    return @$self{qw(state defers_flush)};
}

sub update_state {
    my ($self, $now, $local, $peer) = @_;
    # A node is behind if it lacks a transaction that its peer had committed at the previous poll.
    my $is_behind = is_synced($local)
        && (defined $self->{peer_seqno} ? $local->{seqno} < $self->{peer_seqno} : $local->{wsrep_local_recv_queue} > 0);
    $self->{peer_seqno} = is_synced($peer) ? $peer->{seqno} : undef;
    $self->{peer_slow_at} = $now if ($peer->{speed_test_ms} // 0) >= $SLOW_TEST_MS;

    if ($self->{state} eq 'out') {
        $self->{unhealthy_at} = $now if $is_behind || !is_synced($local) || !is_fast($local);
        if ($now - $self->{unhealthy_at} >= $MIN_HEALTHY_SECONDS && $now - $self->{left_at} >= $self->{hold_seconds}) {
            @$self{qw(state returned_at)} = ('in', $now);
        }
        return;
    }

    # Two slow hosts never recover at the same moment, and the later one's last slow result is valid for a while longer.
    my $was_peer_slow = defined $self->{peer_slow_at} && $now - $self->{peer_slow_at} < $MIN_HEALTHY_SECONDS;
    my $is_peer_healthy = is_synced($peer) && ($peer->{service} // '') eq 'in' && !$was_peer_slow;
    my $may_leave = $is_behind && $is_peer_healthy && is_much_slower($local, $peer);
    $self->{slow_since} = $may_leave ? $self->{slow_since} // $now : undef;
    $self->{state} = $is_behind ? 'behind' : 'in';
    if ($may_leave && $now - $self->{slow_since} >= $MIN_SLOW_SECONDS) {
        my $is_relapse = defined $self->{returned_at} && $now - $self->{returned_at} < $RELAPSE_SECONDS;
        $self->{hold_seconds} = $is_relapse ? min(2 * $self->{hold_seconds}, $MAX_HOLD_SECONDS) : $FIRST_HOLD_SECONDS;
        @$self{qw(state left_at unhealthy_at slow_since)} = ('out', $now, $now, undef);
    }
}

# Only open connections show which node serves: the balancers may have lost a peer that this node still reaches.
sub update_deferral {
    my ($self, $local, $peer) = @_;
    my $is_unused = $self->{state} eq 'out' && ($local->{connections} // 1) == 0;
    my $is_peer_serving = is_synced($peer) && ($peer->{connections} // 0) > 0;
    # Before it can serve in its peer's place, a node has to apply its backlog.
    my $is_catching_up = $self->{defers_flush} && ($local->{wsrep_local_recv_queue} // 0) > 0;
    $self->{defers_flush} = $is_unused && ($is_peer_serving || $is_catching_up);
}

1;

package dev.seedlog.sim.oracle;

import dev.seedlog.env.FetchProbes;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks that one broker process starves no partition of a consumer, a follower or a share consumer.
 *
 * <p>A partition may wait for space in a response while each other partition is served once, but not while the same
 * partitions are served again and again. For example, a consumer's partition may wait for 50 responses that serve 50
 * different partitions, but not for 50 responses that alternate between two partitions.
 *
 * <p>The check counts responses with records instead of time, so slow or faulty networks do not affect it. A partition
 * stops waiting when the broker reads it and finds nothing to return, for example because of a throttle, an open
 * transaction, a cold read or the record lock limit.
 */
final class StarvationWatch implements FetchProbes {

    /** Allows for pipelined fetches, and for a wait that begins in the middle of a rotation. */
    private static final int SLACK_RESPONSES = 6;

    private final String node;
    private final int shards;
    private final Recorder recorder;
    /** Only the sessions that have a waiting partition. */
    private final Map<Key, Session> sessions = new HashMap<>();
    private boolean hasReported;

    private record Key(Kind kind, long sessionId) {
    }

    /** The recent history of a session, in which responses with records are numbered consecutively. */
    private static final class Session {
        /** The first response that each waiting partition could have been part of, oldest first. */
        private final Map<Object, Long> waitingSince = new LinkedHashMap<>();
        private final Map<Object, Long> lastServed = new HashMap<>();
        private final Set<Object> reportedSinceResponse = new HashSet<>();
        private long nextResponse;
        private boolean hasRecords;
    }

    StarvationWatch(String node, int shards, Recorder recorder) {
        this.node = node;
        this.shards = shards;
        this.recorder = recorder;
    }

    @Override
    public void onPartition(Kind kind, long sessionId, Object partition, Status status) {
        Session session = sessions.computeIfAbsent(new Key(kind, sessionId),
                absent -> status == Status.WAITING ? new Session() : null);
        if (session == null) {
            return;
        }
        if (status == Status.WAITING) {
            session.waitingSince.putIfAbsent(partition, session.nextResponse);
            session.reportedSinceResponse.add(partition);
        } else {
            session.waitingSince.remove(partition);
        }
        if (status == Status.SERVED) {
            session.lastServed.put(partition, session.nextResponse);
            session.hasRecords = true;
        }
    }

    @Override
    public void onResponse(Kind kind, long sessionId) {
        Key key = new Key(kind, sessionId);
        Session session = sessions.get(key);
        if (session == null) {
            return;
        }
        if (kind != Kind.SHARE_CONSUMER) {
            // The other partitions have left the session.
            session.waitingSince.keySet().retainAll(session.reportedSinceResponse);
        }
        session.reportedSinceResponse.clear();
        if (session.waitingSince.isEmpty()) {
            sessions.remove(key);
        } else if (session.hasRecords) {
            session.hasRecords = false;
            session.nextResponse++;
            recorder.reached(switch (kind) {
                case CONSUMER -> RunSituation.CONSUMER_RESPONSE_FULL;
                case FOLLOWER -> RunSituation.FOLLOWER_RESPONSE_FULL;
                case SHARE_CONSUMER -> RunSituation.SHARE_RESPONSE_FULL;
            });
            checkLongestWait(key, session);
        }
    }

    private void checkLongestWait(Key key, Session session) {
        Map.Entry<Object, Long> oldest = session.waitingSince.entrySet().iterator().next();
        long responses = session.nextResponse - oldest.getValue();
        long served = session.lastServed.values().stream().filter(last -> last >= oldest.getValue()).count();
        long responsesPerPartition = switch (key.kind) {
            case CONSUMER -> 1;
            // Every second response prefers the partitions for which the follower is in sync.
            case FOLLOWER -> 2;
            // The shards take turns, and each shard rotates its own partitions.
            case SHARE_CONSUMER -> Math.min(shards, served);
        };
        if (!hasReported && responses > responsesPerPartition * served + SLACK_RESPONSES) {
            hasReported = true;
            String starved = (oldest.getKey() instanceof Integer ? "the partitions of shard " : "") + oldest.getKey();
            recorder.broken("partition-starved", Scope.of(Subject.node(node)),
                    node + " had no space for " + starved + " in " + responses + " consecutive responses of "
                            + key.kind + " session " + key.sessionId + ", which served " + served + " partitions");
        }
    }
}

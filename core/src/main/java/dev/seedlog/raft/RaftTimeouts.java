package dev.seedlog.raft;

/**
 * Timeouts and fetch size limits for the Raft metadata quorum. Each name ends with the unit.
 *
 * @param electionNanos {@code controller.quorum.election.timeout.ms}; each election timeout is chosen at random between
 *     this value and twice this value
 * @param fetchNanos {@code controller.quorum.fetch.timeout.ms}. A follower starts an election if it has not heard from
 *     the leader for this long. A leader resigns if it has not received fetches from a majority for 1.5 times this
 *     long.
 * @param electionBackoffMaxNanos {@code controller.quorum.election.backoff.max.ms}
 * @param requestNanos {@code controller.quorum.request.timeout.ms}
 * @param retryBackoffNanos {@code controller.quorum.retry.backoff.ms}
 * @param fetchMaxWaitMs the maximum time that the leader holds a fetch request while waiting for new records
 * @param fetchMaxBytes the maximum number of record bytes per fetch
 * @param fetchSnapshotMaxBytes the maximum snapshot chunk size
 */
public record RaftTimeouts(long electionNanos, long fetchNanos, long electionBackoffMaxNanos, long requestNanos,
        long retryBackoffNanos, int fetchMaxWaitMs, int fetchMaxBytes, int fetchSnapshotMaxBytes) {

    private static final long NANOS_PER_MS = 1_000_000L;

    /** Kafka's defaults. */
    public static final RaftTimeouts DEFAULT = new RaftTimeouts(1_000 * NANOS_PER_MS, 2_000 * NANOS_PER_MS,
            1_000 * NANOS_PER_MS, 2_000 * NANOS_PER_MS, 20 * NANOS_PER_MS, 500, 8 * 1024 * 1024,
            8 * 1024 * 1024);

    /** Checks that all values are positive. */
    public RaftTimeouts {
        if (electionNanos <= 0 || fetchNanos <= 0 || electionBackoffMaxNanos < 0 || requestNanos <= 0
                || retryBackoffNanos <= 0 || fetchMaxWaitMs < 0 || fetchMaxBytes <= 0 || fetchSnapshotMaxBytes <= 0) {
            throw new IllegalArgumentException("a quorum timeout is not positive");
        }
    }

    /** The time without fetches from a majority after which a leader resigns. */
    long checkQuorumNanos() {
        return fetchNanos + fetchNanos / 2;
    }

    /**
     * The delay between the early elections of two voters after their leader's process has ended. It is long enough for
     * a pre-vote and a durable vote, and short compared with the fetch timeout.
     */
    long successionNanos() {
        return electionNanos / 20;
    }

    /** The interval at which a follower checks its entry in the voter set. */
    long updateVoterNanos() {
        return 3 * fetchNanos;
    }

    /** The interval of BeginQuorumEpoch to voters that do not fetch. */
    long beginQuorumEpochNanos() {
        return fetchNanos / 2;
    }
}

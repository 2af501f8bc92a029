package dev.seedlog.metadata;

/**
 * Defines how far epochs and producer ids are advanced when a lost controller quorum is rebuilt from a possibly
 * outdated copy of the metadata log. The lost quorum may have issued an unknown number of epochs and ids after the copy
 * was taken, and logs and clients still hold those values. To avoid reusing a value, each jump is larger than what a
 * cluster consumes in practice.
 */
public final class EpochJumps {

    /** The jump of a leader epoch. A partition that elects a leader each minute needs two years for it. */
    public static final int LEADER_EPOCH = 1_000_000;
    /** The jump of a partition epoch, which also counts the changes of the ISR. */
    static final int PARTITION_EPOCH = 10 * LEADER_EPOCH;
    /** A broker epoch is a multiple of this, which only a recovery raises, plus an offset of the metadata log. */
    static final long BROKER_EPOCH = 1_000_000_000_000L;

    private static final long PRODUCER_ID = 1_000_000_000L;
    /** Only a recovered cluster has producer ids from here on. */
    private static final long MIN_RECOVERED_PRODUCER_ID = 1_000_000_000_000L;
    private static final long PRODUCER_IDS_PER_MS = 1_000;

    private EpochJumps() {
    }

    /** The epoch of a broker that registers at an offset. Until the first recovery, that is the offset itself. */
    public static long brokerEpochAt(ClusterImage cluster, long offset) {
        long max = cluster.brokers().values().stream().mapToLong(BrokerImage::epoch).max().orElse(0);
        return max - max % BROKER_EPOCH + offset;
    }

    /** The next producer id after a recovery from a copy. */
    static long recoveredProducerId(MetadataImage copy) {
        return Math.max(MIN_RECOVERED_PRODUCER_ID, Math.addExact(copy.nextProducerId(), PRODUCER_ID));
    }

    /**
     * The first id of the next block of producer ids. In a recovered cluster, the ids keep up with the wall clock. So a
     * second recovery from the same copy does not repeat the ids that were allocated after the first.
     */
    public static long nextProducerId(MetadataImage image, long nowMs) {
        boolean isRecovered = image.nextProducerId() >= MIN_RECOVERED_PRODUCER_ID;
        return Math.max(image.nextProducerId(), isRecovered ? nowMs * PRODUCER_IDS_PER_MS : 0);
    }
}

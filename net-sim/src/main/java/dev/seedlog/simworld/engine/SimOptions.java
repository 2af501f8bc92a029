package dev.seedlog.simworld.engine;

import dev.seedlog.env.RandomSource;

/**
 * The baseline conditions of a simulation, before any faults are injected.
 *
 * @param network the links and connections
 * @param disk the disks
 * @param eventLoop the timing of event loop iterations and cross-shard messages
 * @param buggifyPermille the probability that a rare code path is selected to be forced in this simulation, in
 *     thousandths
 * @param serviceNanosPerByte a shard's processing time per received byte, in addition to the base duration of an
 *     iteration
 */
public record SimOptions(NetworkOptions network, DiskOptions disk, EventLoopOptions eventLoop, int buggifyPermille,
        long serviceNanosPerByte) {

    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000_000;

    /**
     * Settings for simulated network links and connections.
     *
     * @param minLatencyNanos the minimum one-way latency between two hosts
     * @param maxLatencyNanos the maximum one-way latency, except during slow periods
     * @param slowLinkPermille the probability that a link's next period has ten times the latency, in thousandths
     * @param chunkedPermille the fraction of connections that deliver data in small pieces, in thousandths
     * @param bytesPerMilli a link's bandwidth
     * @param windowBytes how many bytes may be in flight or unread before the sender must wait
     * @param queueLimitBytes how many bytes a connection queues before it rejects messages
     */
    public record NetworkOptions(long minLatencyNanos, long maxLatencyNanos, int slowLinkPermille, int chunkedPermille,
            long bytesPerMilli, int windowBytes, int queueLimitBytes) {
    }

    /**
     * Settings for simulated disks.
     *
     * @param minFlushNanos the minimum duration of a flush or prefetch
     * @param maxFlushNanos the maximum duration on a healthy disk
     * @param slowFlushPermille the probability that a flush takes twenty times as long, in thousandths
     * @param capacityBytes the disk capacity
     * @param windows whether the disk applies Windows' restrictions on renaming and deleting open files
     */
    public record DiskOptions(long minFlushNanos, long maxFlushNanos, int slowFlushPermille, long capacityBytes,
            boolean windows) {

        /** A disk with POSIX semantics. */
        public DiskOptions(long minFlushNanos, long maxFlushNanos, int slowFlushPermille, long capacityBytes) {
            this(minFlushNanos, maxFlushNanos, slowFlushPermille, capacityBytes, false);
        }
    }

    /**
     * Settings for event loop iterations (turns) and cross-shard messages (mail).
     *
     * @param minIterationNanos the minimum duration of an iteration
     * @param maxIterationNanos the maximum duration of an iteration
     * @param maxShardMessageNanos the maximum delay of a normal message
     * @param slowShardMessagePermille the probability that a message takes a hundred times as long, in thousandths
     * @param mailboxCapacity how many requests may be outstanding between two shards
     */
    public record EventLoopOptions(long minIterationNanos, long maxIterationNanos, long maxShardMessageNanos,
            int slowShardMessagePermille,
            int mailboxCapacity) {
    }

    /** A world with constant, good conditions. */
    public static SimOptions calm() {
        return new SimOptions(
                new NetworkOptions(100 * MICRO, 500 * MICRO, 0, 0, 125_000, 256 * 1024, 1024 * 1024),
                new DiskOptions(200 * MICRO, 2 * MILLI, 0, 1L << 33),
                new EventLoopOptions(2 * MICRO, 20 * MICRO, 10 * MICRO, 0, 1024),
                0, 0);
    }

    /** A world with random conditions, different for each seed (swarm testing). */
    public static SimOptions generated(RandomSource random) {
        long latency = 20 * MICRO * (1 + random.nextInt(50));
        NetworkOptions network = new NetworkOptions(latency, latency * (2 + random.nextInt(6)),
                pick(random, 0, 20, 100), pick(random, 0, 0, 100, 500), pick(random, 12_500, 125_000, 1_250_000),
                pick(random, 4 * 1024, 64 * 1024, 256 * 1024), pick(random, 16 * 1024, 256 * 1024, 1024 * 1024));
        long flush = 50 * MICRO * (1 + random.nextInt(100));
        DiskOptions disk = new DiskOptions(flush, flush * (1 + random.nextInt(8)), pick(random, 0, 5, 50), 1L << 33);
        EventLoopOptions eventLoop = new EventLoopOptions(2 * MICRO, MICRO * pick(random, 10, 50, 500),
                MICRO * pick(random, 5, 50), pick(random, 0, 10, 50), pick(random, 4, 64, 1024));
        return new SimOptions(network, disk, eventLoop, pick(random, 0, 250, 500), 0);
    }

    /** These options with another network. */
    public SimOptions withNetwork(NetworkOptions other) {
        return new SimOptions(other, disk, eventLoop, buggifyPermille, serviceNanosPerByte);
    }

    /** These options with other probabilities of slow periods and of chunked connections, in thousandths. */
    public SimOptions withLinkConditions(int slowLinkPermille, int chunkedPermille) {
        return withNetwork(new NetworkOptions(network.minLatencyNanos(), network.maxLatencyNanos(), slowLinkPermille,
                chunkedPermille, network.bytesPerMilli(), network.windowBytes(), network.queueLimitBytes()));
    }

    /** These options with other disks. */
    public SimOptions withDisk(DiskOptions other) {
        return new SimOptions(network, other, eventLoop, buggifyPermille, serviceNanosPerByte);
    }

    /** Returns a copy whose disks apply Windows' restrictions on renaming and deleting open files. */
    public SimOptions withWindowsDisks() {
        return withDisk(new DiskOptions(disk.minFlushNanos(), disk.maxFlushNanos(), disk.slowFlushPermille(),
                disk.capacityBytes(), true));
    }

    /** Returns a copy with different event loop settings. */
    public SimOptions withTurns(EventLoopOptions other) {
        return new SimOptions(network, disk, other, buggifyPermille, serviceNanosPerByte);
    }

    /** These options with another probability of rare paths. */
    public SimOptions withBuggify(int permille) {
        return new SimOptions(network, disk, eventLoop, permille, serviceNanosPerByte);
    }

    /** These options with another time for each received byte. */
    public SimOptions withServiceNanosPerByte(long nanos) {
        return new SimOptions(network, disk, eventLoop, buggifyPermille, nanos);
    }

    private static int pick(RandomSource random, int... values) {
        return values[random.nextInt(values.length)];
    }
}

package dev.seedlog.simworld;

import dev.seedlog.env.RandomSource;

/**
 * The properties of a world without faults.
 *
 * @param network the links and connections
 * @param disk the disks
 * @param turns the durations of turns and messages
 * @param buggifyPermille the probability that a rare path can be forced in this world, in thousandths
 * @param serviceNanosPerByte how long a shard works on each byte that it receives, beside its turns
 */
public record SimOptions(NetworkOptions network, DiskOptions disk, TurnOptions turns, int buggifyPermille,
        long serviceNanosPerByte) {

    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000_000;

    /**
     * Links and connections.
     *
     * @param minLatencyNanos the fastest way of a packet between two machines
     * @param maxLatencyNanos the slowest outside of a slow period
     * @param slowLinkPermille how likely a link's next period is slow, ten times as slow, in thousandths
     * @param chunkedPermille how many connections deliver in small pieces, in thousandths
     * @param bytesPerMilli a link's bandwidth
     * @param windowBytes how much is on its way or unread before a sender has to wait
     * @param queueLimitBytes how much a connection queues before it refuses
     */
    public record NetworkOptions(long minLatencyNanos, long maxLatencyNanos, int slowLinkPermille, int chunkedPermille,
            long bytesPerMilli, int windowBytes, int queueLimitBytes) {
    }

    /**
     * Disks.
     *
     * @param minFlushNanos the fastest flush or prefetch
     * @param maxFlushNanos the slowest, when the disk is well
     * @param slowFlushPermille how likely a flush takes twenty times as long, in thousandths
     * @param capacityBytes how much fits
     */
    public record DiskOptions(long minFlushNanos, long maxFlushNanos, int slowFlushPermille, long capacityBytes) {
    }

    /**
     * Turns and mail.
     *
     * @param minTurnNanos the shortest turn
     * @param maxTurnNanos the longest
     * @param maxMailNanos the longest way of a mail that is not slow
     * @param slowMailPermille how likely a mail is a hundred times slower, in thousandths
     * @param mailboxCapacity how many requests may be outstanding between two shards
     */
    public record TurnOptions(long minTurnNanos, long maxTurnNanos, long maxMailNanos, int slowMailPermille,
            int mailboxCapacity) {
    }

    /** A world with constant, good conditions. */
    public static SimOptions calm() {
        return new SimOptions(
                new NetworkOptions(100 * MICRO, 500 * MICRO, 0, 0, 125_000, 256 * 1024, 1024 * 1024),
                new DiskOptions(200 * MICRO, 2 * MILLI, 0, 1L << 33),
                new TurnOptions(2 * MICRO, 20 * MICRO, 10 * MICRO, 0, 1024),
                0, 0);
    }

    /** A world with random conditions, different for each seed (swarm testing). */
    public static SimOptions drawn(RandomSource random) {
        long latency = 20 * MICRO * (1 + random.nextInt(50));
        NetworkOptions network = new NetworkOptions(latency, latency * (2 + random.nextInt(6)),
                pick(random, 0, 20, 100), pick(random, 0, 0, 100, 500), pick(random, 12_500, 125_000, 1_250_000),
                pick(random, 4 * 1024, 64 * 1024, 256 * 1024), pick(random, 16 * 1024, 256 * 1024, 1024 * 1024));
        long flush = 50 * MICRO * (1 + random.nextInt(100));
        DiskOptions disk = new DiskOptions(flush, flush * (1 + random.nextInt(8)), pick(random, 0, 5, 50), 1L << 33);
        TurnOptions turns = new TurnOptions(2 * MICRO, MICRO * pick(random, 10, 50, 500),
                MICRO * pick(random, 5, 50), pick(random, 0, 10, 50), pick(random, 4, 64, 1024));
        return new SimOptions(network, disk, turns, pick(random, 0, 250, 500), 0);
    }

    /** These options with another network. */
    public SimOptions withNetwork(NetworkOptions other) {
        return new SimOptions(other, disk, turns, buggifyPermille, serviceNanosPerByte);
    }

    /** These options with other probabilities of slow periods and of chunked connections, in thousandths. */
    public SimOptions withLinkConditions(int slowLinkPermille, int chunkedPermille) {
        return withNetwork(new NetworkOptions(network.minLatencyNanos(), network.maxLatencyNanos(), slowLinkPermille,
                chunkedPermille, network.bytesPerMilli(), network.windowBytes(), network.queueLimitBytes()));
    }

    /** These options with other disks. */
    public SimOptions withDisk(DiskOptions other) {
        return new SimOptions(network, other, turns, buggifyPermille, serviceNanosPerByte);
    }

    /** These options with other turns. */
    public SimOptions withTurns(TurnOptions other) {
        return new SimOptions(network, disk, other, buggifyPermille, serviceNanosPerByte);
    }

    /** These options with another probability of rare paths. */
    public SimOptions withBuggify(int permille) {
        return new SimOptions(network, disk, turns, permille, serviceNanosPerByte);
    }

    /** These options with another time for each received byte. */
    public SimOptions withServiceNanosPerByte(long nanos) {
        return new SimOptions(network, disk, turns, buggifyPermille, nanos);
    }

    private static int pick(RandomSource random, int... values) {
        return values[random.nextInt(values.length)];
    }
}

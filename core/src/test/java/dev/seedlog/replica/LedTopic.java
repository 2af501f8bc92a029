package dev.seedlog.replica;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Timers;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.replica.leader.Acks;
import dev.seedlog.wire.metadata.PartitionChangeRecord;

/** A topic that broker 1 leads, for tests of classes that use replicas. */
public final class LedTopic {

    /** The topic id. */
    public static final Uuid ID = ReplicasFixture.TOPIC_ID;

    private final ReplicasFixture fixture = new ReplicasFixture().withBrokers(1, 2);

    /** Creates a topic with this many partitions. Broker 1 leads all of them, and the others follow. */
    public LedTopic(int partitions, Integer... brokers) {
        fixture.withTopic(brokers);
        fixture.withPartitions(partitions, brokers);
        fixture.replicas.endTurn();
    }

    /** The replicas of the broker. */
    public ReplicaManager replicas() {
        return fixture.replicas;
    }

    /** The current metadata. */
    public MetadataImage image() {
        return fixture.image();
    }

    /** The broker's clock. */
    public Clock clock() {
        return fixture.clock;
    }

    /** The broker's timers. They run when time passes. */
    public Timers timers() {
        return fixture.timers;
    }

    /** Lets time pass without requests. */
    public void passMillis(long millis) {
        fixture.passMillis(millis);
    }

    /** Lets so much time pass for the logs that their records are no longer assumed to be in the page cache. */
    public void expirePageCache() {
        fixture.world.nowMs += 60_000;
    }

    /** Completes the pending disk operations. Returns the number of prefetches so far. */
    public int completeDiskOperations() {
        int prefetches = fixture.disk.prefetches;
        fixture.world.completeFlushes.run();
        fixture.replicas.endTurn();
        return prefetches;
    }

    /** Appends a record to a partition and ends the turn. */
    public void append(int partition) {
        fixture.replicas.find(ID, partition).leader().append(BufferSlice.of(ReplicasFixture.bytes(1)), Acks.LEADER,
                (short) 9);
        fixture.replicas.endTurn();
    }

    /** Starts another leader epoch of the first partition. This broker stays its leader. */
    public void beginEpoch() {
        fixture.change(PartitionChangeRecord.builder().leader(1));
        fixture.replicas.endTurn();
    }

    /** Makes another broker the leader of the first partition. */
    public void resign() {
        fixture.change(PartitionChangeRecord.builder().leader(2));
    }

    /** Checks for lagging followers. Returns the number of proposals for a smaller ISR. */
    public int shrinkIsrs() {
        fixture.replicas.all().forEach(replica -> replica.leader().shrinkIsr());
        return fixture.proposals.size();
    }

    /** The longest allowed lag of a follower. */
    public static long lagMillis() {
        return ReplicasFixture.LAG_MS;
    }
}

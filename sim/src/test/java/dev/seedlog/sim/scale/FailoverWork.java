package dev.seedlog.sim.scale;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.IoObserver;
import java.util.Locale;

/** The work of the active controller from the kill of a broker until all others know that it is fenced. */
final class FailoverWork implements QuorumObserver, IoObserver {

    static final String HEAD = """
            | brokers | replicas of the killed one | records | batches | kB of records | requests | kB sent | turns |
            |--:|--:|--:|--:|--:|--:|--:|--:|""";

    private final SimulatedNode controller;
    private final long nodes;
    private final long brokers;
    private final long replicas;
    private boolean isOver;
    private long records;
    private long batches;
    private long recordBytes;
    private long requests;
    private long sentBytes;
    private long turns;

    private FailoverWork(SimulatedCluster cluster, SimulatedNode broker) {
        controller = cluster.activeController();
        nodes = cluster.nodes().stream().filter(SimulatedNode::isRunning).count();
        brokers = nodes - cluster.controllers().size();
        replicas = cluster.metadata().topics().byId().values().stream()
                .flatMap(topic -> topic.partitions().values().stream())
                .filter(partition -> partition.replicas().contains(broker.id())).count();
    }

    /** Kills a broker, and afterwards lets it catch up again. */
    static FailoverWork of(SimulatedCluster cluster, SimulatedNode broker) {
        FailoverWork work = new FailoverWork(cluster, broker);
        cluster.observe(work);
        cluster.world().observeIo(work);
        long turnsBefore = work.controller.machine().turns();
        broker.kill();
        cluster.awaitUntil("all nodes know that " + broker + " is fenced", () -> cluster.nodes().stream()
                .noneMatch(node -> node.isRunning() && node.metadata().cluster().isActive(broker.id())));
        work.turns = work.controller.machine().turns() - turnsBefore;
        work.isOver = true;
        broker.start();
        cluster.awaitUntil(broker + " has caught up", broker::isReady);
        return work;
    }

    @Override
    public void committed(int nodeId, RecordBatch batch) {
        if (!isOver && nodeId == controller.id()) {
            batches++;
            records += batch.nextOffset() - batch.baseOffset();
            recordBytes += batch.sizeBytes();
        }
    }

    @Override
    public void onSent(long connection, boolean byOpener, String from, String to, byte[] bytes) {
        if (!isOver) {
            sentBytes += from.equals(controller.host()) ? bytes.length : 0;
            requests += byOpener && to.equals(controller.host()) ? 1 : 0;
        }
    }

    String row() {
        return String.format(Locale.ROOT, "| %d | %d | %d | %d | %d | %d | %,d | %d |", brokers, replicas, records,
                batches,
                recordBytes / 1_000, requests, sentBytes / 1_000, turns);
    }

    /** The records follow the broker's replicas. The rest may grow with the nodes, since each fetches the records. */
    void requireLinearFrom(FailoverWork smallest) {
        assertTrue(records <= replicas + batches, "more than a record for each replica: " + row());
        assertTrue(requests * smallest.nodes <= 2 * smallest.requests * nodes, "too many requests: " + row());
        assertTrue(sentBytes * smallest.nodes <= 2 * smallest.sentBytes * nodes, "too many bytes: " + row());
    }
}

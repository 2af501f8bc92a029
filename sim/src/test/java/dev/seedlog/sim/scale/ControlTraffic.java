package dev.seedlog.sim.scale;

import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.engine.IoObserver;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Counts the metadata records, controller traffic and broker connections of a simulated cluster. */
final class ControlTraffic implements QuorumObserver, IoObserver {

    static final String HEAD = """
            | phase | virtual s | metadata records | kB of records | requests to controllers | kB sent by controllers \
            | active broker connections |
            |---|--:|--:|--:|--:|--:|--:|""";

    private final SimulatedCluster cluster;
    private final Set<String> controllers;
    private final Set<String> brokers;
    /** The connections between brokers that carried data in this phase. */
    private final Set<Long> connections = new TreeSet<>();
    /** The end of the batches that were counted. Every node reports each batch. */
    private long endOffset;
    private long records;
    private long recordBytes;
    private long requests;
    private long sentBytes;

    ControlTraffic(SimulatedCluster cluster) {
        this.cluster = cluster;
        controllers = new TreeSet<>(cluster.controllers().stream().map(SimulatedNode::host).toList());
        brokers = new TreeSet<>(cluster.brokers().stream().map(SimulatedNode::host).toList());
        cluster.observe(this);
        cluster.world().observeIo(this);
    }

    /** Runs a phase, and prints its row. */
    void measure(String phase, Runnable action) {
        records = 0;
        recordBytes = 0;
        requests = 0;
        sentBytes = 0;
        connections.clear();
        long startNanos = cluster.nowNanos();
        action.run();
        System.out.println(String.format(Locale.ROOT, "| %s | %.1f | %,d | %,d | %,d | %,d | %,d |", phase,
                (cluster.nowNanos() - startNanos) / 1e9, records, recordBytes / 1_000, requests, sentBytes / 1_000,
                connections.size()));
    }

    @Override
    public void committed(int nodeId, RecordBatch batch) {
        if (batch.nextOffset() > endOffset) {
            endOffset = batch.nextOffset();
            records += batch.recordCount();
            recordBytes += batch.sizeBytes();
        }
    }

    @Override
    public void onSent(long connection, boolean byOpener, String from, String to, byte[] bytes) {
        sentBytes += controllers.contains(from) ? bytes.length : 0;
        requests += byOpener && controllers.contains(to) ? 1 : 0;
        if (brokers.contains(from) && brokers.contains(to)) {
            connections.add(connection);
        }
    }
}

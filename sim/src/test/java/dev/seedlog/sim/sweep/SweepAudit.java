package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.sweep.SweepClient.Sent;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares a swept cluster with the records that were committed. */
record SweepAudit(SweptCluster swept) {

    /** Checks the disks of the intact nodes, and everything that the corrupt node serves as leader. */
    void checkAll(SimulatedNode corrupted) {
        swept.cluster.controllers().stream().filter(node -> node != corrupted).forEach(this::checkDisk);
        for (String topic : swept.committed.keySet().stream().sorted().toList()) {
            swept.cluster.awaitLeader(topic, 0, corrupted.id());
            long endOffset = swept.client.offsetOf(topic, RecordCalls.LATEST, true);
            try (WireClient connection = corrupted.connect()) {
                checkServed(connection, topic, endOffset);
            }
        }
        assertTrue(swept.hasGroupOffset(), "the group has its offset");
        assertTrue(swept.hasStartOffset(), "the share group has its start offset");
    }

    /** Checks that a replica has each record that must exist, at its own offset. */
    void checkDisk(SimulatedNode node) {
        for (String topic : swept.committed.keySet().stream().sorted().toList()) {
            List<Sent> stored = new ArrayList<>();
            ReplicaLog.forEachRecord(node.disk(), SweptCluster.DIRECTORY + "/" + topic + "-0", 0,
                    record -> stored.add(SweepClient.recordAt(record)));
            assertEquals(List.of(), without(required(topic), stored), node + " lacks records of " + topic);
        }
    }

    private void checkServed(WireClient connection, String topic, long endOffset) {
        List<Sent> committed = swept.committed.get(topic);
        SortedMap<Long, Sent> served = new TreeMap<>();
        long startOffset = topic.equals(SweptCluster.PLAIN) ? committed.get(0).offset() : 0;
        for (long offset = startOffset; offset < endOffset; offset++) {
            SweepClient.Fetched fetched = swept.client.fetch(connection, topic, offset);
            String where = topic + " at offset " + offset + ": " + fetched;
            assertTrue(fetched.error() == ErrorCode.NONE && fetched.nextOffset() > offset, where);
            long wanted = offset;
            assertTrue(required(topic).stream()
                    .noneMatch(record -> record.offset() >= wanted && record.offset() < fetched.firstOffset()), where);
            fetched.records().stream().filter(record -> record.offset() >= wanted)
                    .forEach(record -> served.put(record.offset(), record));
        }
        assertEquals(List.of(), without(required(topic), served.values()), topic + " does not serve");
        assertEquals(List.of(), without(served.values(), committed), topic + " serves what was not committed");
        for (Sent record : required(topic)) {
            assertEquals(record.offset(), swept.client.offsetOf(topic, record.timestampMs(), false),
                    "the offset of a timestamp in " + topic);
        }
    }

    /** The committed records; of the compacted topic, the newest one of each key. */
    private List<Sent> required(String topic) {
        Map<Object, Sent> newest = new LinkedHashMap<>();
        swept.committed.get(topic)
                .forEach(record -> newest.put(topic.equals(SweptCluster.COMPACTED) ? record.key() : record, record));
        return List.copyOf(newest.values());
    }

    private static List<Sent> without(Collection<Sent> records, Collection<Sent> others) {
        return records.stream().filter(record -> !others.contains(record)).toList();
    }
}

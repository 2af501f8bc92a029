package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.raft.message.MetadataPartition;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.file.FileFault;
import java.util.List;
import java.util.Map;

/**
 * Runs one case. After the fault, the corrupt node is asked to lead, another replica is rebuilt from nothing, and
 * records are written. Then scrubber, retention and compaction run, and the node is audited and restarted.
 */
final class SweepRun {

    /** The files without which a node cannot know who it is or how it voted. */
    private static final List<String> IDENTITY = List.of(LogFileNames.META_PROPERTIES, QuorumStateFile.NAME);
    /** The reactions of a node, by the probe that shows each. The first one that occurs names the outcome. */
    private static final List<Map.Entry<String, String>> REACTIONS = List.of(
            Map.entry("quorum.repair.begun", "metadata fetched again"),
            Map.entry("replica.repair.truncated", "records fetched again"),
            Map.entry("log.corruption.filled", "hole filled"),
            Map.entry("log.corruption.overwritten", "batches overwritten"),
            Map.entry("log.stray", "records fetched again"),
            Map.entry("log.truncation.quarantined", "records fetched again"),
            Map.entry("log.recovery.cut", "records fetched again"),
            Map.entry("log.scrub.segment-restored", "written again"),
            Map.entry("log.scrub.rewritten", "written again"),
            Map.entry("log.scrub.indexes-rebuilt", "rebuilt"),
            Map.entry("log.indexes.rebuilt", "rebuilt"),
            Map.entry("log.epochs.corrupt", "rebuilt"));

    private final SweepCase tried;
    private final SweptCluster swept = new SweptCluster();
    private final SimulatedCluster cluster = swept.cluster;
    private final SimulatedNode node;

    private SweepRun(SweepCase tried) {
        this.tried = tried;
        this.node = SweepCase.prepare(swept, tried.role(), tried.state());
    }

    /**
     * Returns the outcome of a case in a few words.
     *
     * @throws AssertionError if the cluster breaks a guarantee
     */
    static String outcomeOf(SweepCase tried) {
        return new SweepRun(tried).run();
    }

    private String run() {
        Runnable restore = inject();
        if (!serves()) {
            return stopped();
        }
        if (tried.path().contains(MetadataPartition.TOPIC)) {
            swept.observer.start().awaitServing();
        }
        swept.elect(node);
        swept.rebuild(swept.followers.get(1));
        swept.write();
        cluster.runFor(SweptCluster.SCRUB_PAUSE.plusSeconds(10));
        swept.elect(node);
        new SweepAudit(swept).checkAll(node);
        // Corruption remains only in bytes that no reader needs, such as those of deleted records.
        restore.run();
        node.stop();
        if (!serves()) {
            return stopped();
        }
        swept.write();
        cluster.close();
        return REACTIONS.stream().filter(reaction -> cluster.world().probes().count(reaction.getKey()) > 0)
                .map(Map.Entry::getValue).findFirst().orElse("no harm");
    }

    private Runnable inject() {
        FileFault fault = tried.fault();
        boolean isSegment = tried.path().endsWith(LogFileNames.LOG);
        if (isSegment && !fault.kind().isInPlace()) {
            // The oracle reads the disk, and would blame the corrupt node for its own file. The audit checks all three.
            cluster.allowDataLoss();
        }
        Runnable restore = fault.inject(node.disk(), tried.path(), swept.earlierVersion(node, tried.path()));
        return isSegment && !tried.path().contains(MetadataPartition.TOPIC) ? restore : () -> {};
    }

    /** Starts the node if it is down; false if it stops instead, which only its identity excuses. */
    private boolean serves() {
        boolean mayStop = IDENTITY.contains(SweepCase.nameOf(tried.path()))
                && tried.fault().kind() != FileFault.Kind.READ_ERROR;
        if (mayStop) {
            node.allowExit();
        }
        if (!node.isRunning()) {
            node.start();
        }
        cluster.awaitUntil(node + " serves or stops", () -> node.isServing() || mayStop && !node.isRunning(),
                node.server()::describe);
        return node.isRunning();
    }

    private String stopped() {
        String reason = String.valueOf(node.exitReason());
        assertTrue(reason.contains("specs/guides/repair.md"), "the node does not say what to do: " + reason);
        node.retire();
        swept.write();
        swept.followers.forEach(other -> new SweepAudit(swept).checkDisk(other == node ? swept.leader : other));
        cluster.close();
        return "stops, and says what to do";
    }
}

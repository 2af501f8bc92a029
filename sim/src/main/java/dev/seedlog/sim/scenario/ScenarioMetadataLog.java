package dev.seedlog.sim.scenario;

import dev.seedlog.env.RandomSource;
import dev.seedlog.node.tool.RecoverOptions;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.MetadataBackup;
import dev.seedlog.sim.fault.MetadataFiles;
import dev.seedlog.simworld.SimNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Scenario steps that inject faults into a node's metadata log and run operator tools on it. */
public final class ScenarioMetadataLog {

    private final ScenarioContext context;
    private final SimulatedNode node;
    private final MetadataFiles files;

    ScenarioMetadataLog(ScenarioContext context, SimulatedNode node) {
        this.context = context;
        this.node = node;
        this.files = new MetadataFiles(node.machine().disk(), node.logDirs().get(0));
    }

    /** Flips a bit in the first batch of the log. */
    public ScenarioMetadataLog corruptFirstBatch() {
        return corrupted(files.corruptSegment(random(), 1));
    }

    /** Flips a bit in the newest snapshot. */
    public ScenarioMetadataLog corruptSnapshot() {
        return corrupted(files.corruptSnapshot(random()));
    }

    private RandomSource random() {
        return context.cluster().world().random("metadata damage");
    }

    private ScenarioMetadataLog corrupted(@Nullable String name) {
        if (name == null) {
            throw context.cluster().failure(node + " has a metadata file to corrupt", "it has none");
        }
        context.cluster().note(node + " has corruption in its metadata file " + name);
        return this;
    }

    /** Expects the node to detect corruption and quarantine its files. */
    public ScenarioMetadataLog expectQuarantined() {
        context.cluster().awaitUntil(node + " quarantines its metadata log", () -> files.quarantine() > 0,
                () -> "it has not");
        return this;
    }

    /** Expects the node to quarantine its files and fetch the entire log again. */
    public ScenarioMetadataLog expectRepaired() {
        expectQuarantined();
        context.cluster().awaitUntil(node + " has repaired its metadata log", () -> !files.isUnderRepair(),
                () -> "it is under repair");
        return this;
    }

    /**
     * Runs {@code seedlog recover --execute} on the stopped node.
     *
     * @param sources the nodes whose copies the operator brings to this one
     */
    public ScenarioMetadataLog recoverFrom(SimulatedNode... sources) {
        SimNode machine = node.machine();
        List<String> paths = new ArrayList<>();
        for (SimulatedNode source : sources) {
            paths.add("/copy-of-" + source.id());
            new ScenarioMetadataLog(context, source).files.copyTo(context.cluster().world(), machine,
                    paths.getLast());
        }
        return recover(paths);
    }

    /** Runs {@code seedlog recover --execute} on the stopped node, with a backup that the operator brings to it. */
    ScenarioMetadataLog recoverFrom(MetadataBackup backup) {
        String path = "/backup-to-" + backup.endOffset();
        backup.copyTo(context.cluster().world(), node.machine(), path);
        return recover(List.of(path));
    }

    /** Copies the log as it is now, for {@link Scenario#recoverQuorumFrom}. */
    public MetadataBackup backUp() {
        context.cluster().note(node + " has a backup of its metadata");
        return files.backUp();
    }

    /** Removes the log of the stopped node. */
    void lose() {
        files.lose();
    }

    private ScenarioMetadataLog recover(List<String> paths) {
        SimNode machine = node.machine();
        node.server().recover(new RecoverOptions(paths, null, true), context.cluster()::note);
        new NodeExpectations(context, node).down();
        if (machine.fatalReason() != null) {
            throw context.cluster().failure(node + " is recovered", machine.fatalReason());
        }
        return this;
    }
}

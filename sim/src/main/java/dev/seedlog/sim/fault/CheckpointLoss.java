package dev.seedlog.sim.fault;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.RandomSource;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.cluster.CheckpointFiles;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.fault.file.FileFault;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;

/**
 * Kills a node and, before restarting it, deletes, empties or truncates derived files: checkpoints, indexes and leader
 * epoch files. The broker rebuilds these files from the log, so this fault must not lose any records.
 *
 * <p>The log start offset checkpoint is the only file that cannot always be rebuilt. It is left intact if DeleteRecords
 * has advanced a log start offset into the middle of a segment, because the deleted records would otherwise reappear.
 */
final class CheckpointLoss {

    private static final List<String> CHECKPOINTS = List.of(LogFileNames.RECOVERY_POINTS, LogFileNames.LOG_STARTS,
            LogFileNames.HIGH_WATERMARKS, LogFileNames.CLEANER_OFFSETS);
    private static final List<String> BESIDE_RECORDS = List.of(LogFileNames.INDEX, LogFileNames.TIME_INDEX,
            LogFileNames.TXN_INDEX, LogFileNames.LEADER_EPOCHS);
    private static final List<FileFault.Kind> LOSSES =
            List.of(FileFault.Kind.LOST, FileFault.Kind.EMPTY, FileFault.Kind.CUT);

    private final FaultSite site;
    private final ServerNode server;
    private final Operator operator;

    CheckpointLoss(FaultSite site, ServerNode server, Operator operator) {
        this.site = site;
        this.server = server;
        this.operator = operator;
    }

    FaultOutcome lose(RandomSource random) {
        if (!server.node().running()) {
            return FaultOutcome.DOWN;
        }
        server.node().resume();
        server.node().kill();
        site.episodes().happened(FaultKind.KILL);
        boolean lost = false;
        for (String directory : server.directories()) {
            for (String path : derived(directory)) {
                if (random.nextInt(2) == 0) {
                    FileFault fault = FileFault.generate(path, disk().content(path), LOSSES, random);
                    requireNonNull(fault).inject(disk(), path, null);
                    lost = true;
                }
            }
        }
        if (lost) {
            site.episodes().happened(FaultKind.LOST_CHECKPOINTS);
        }
        operator.startLater(FaultSite.MILLI);
        return lost ? FaultOutcome.HIT : FaultOutcome.incomplete("its variant chose no file");
    }

    private List<String> derived(String directory) {
        List<String> found = new ArrayList<>();
        for (String name : disk().names(directory, true)) {
            TopicPartition partition = LogFileNames.partitionOf(name);
            if (partition != null) {
                disk().names(directory + "/" + name, false).stream()
                        .filter(file -> BESIDE_RECORDS.stream().anyMatch(file::endsWith))
                        .forEach(file -> found.add(directory + "/" + name + "/" + file));
            } else if (CHECKPOINTS.contains(name)
                    && !(name.equals(LogFileNames.LOG_STARTS) && hasStartWithinSegment(directory))) {
                found.add(directory + "/" + name);
            }
        }
        return found;
    }

    private boolean hasStartWithinSegment(String directory) {
        for (String name : disk().names(directory, true)) {
            TopicPartition partition = LogFileNames.partitionOf(name);
            if (partition != null) {
                String log = directory + "/" + name;
                long start = CheckpointFiles.offset(disk(), log, LogFileNames.LOG_STARTS, partition);
                if (start > ReplicaLog.firstOffset(disk(), log)) {
                    return true;
                }
            }
        }
        return false;
    }

    private SimDisk disk() {
        return server.node().disk();
    }
}

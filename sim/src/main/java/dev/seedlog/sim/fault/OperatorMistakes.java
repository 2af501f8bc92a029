package dev.seedlog.sim.fault;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.RandomSource;
import dev.seedlog.log.directory.DirectoryEpoch;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.fault.file.FileFault;
import dev.seedlog.sim.plan.FaultExcuse;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Generates operator errors on a stopped broker's disk: emptying, removing or restoring a partition directory;
 * deleting, emptying or truncating a segment; or restoring an entire log directory from a backup.
 *
 * <p>Only errors that the cluster can detect are injected. A killed broker cannot tell that the writes from its last
 * few seconds are missing, so segments are deleted and partition directories are restored only after a clean shutdown.
 * A log directory is restored only from a backup that contains no quorum votes and is detectably stale: the backup must
 * predate either the broker's registration or the directory epoch stored in the cluster metadata.
 */
final class OperatorMistakes {

    private static final List<FileFault.Kind> CUTS = List.of(FileFault.Kind.EMPTY, FileFault.Kind.CUT);

    private final ServerNode server;
    private final CommittedMetadata metadata;
    private final FaultBudget budget;
    private final Recorder recorder;
    private final Map<String, LogBackup> logBackups = new TreeMap<>();
    private final Map<String, DiskBackup> diskBackups = new TreeMap<>();

    private record LogBackup(Runnable restore, long endOffset) {
    }

    /**
     * A backup of a log directory, with the number of processes that the broker had started by the time of the backup.
     */
    private record DiskBackup(Runnable restore, int processes, @Nullable Uuid directoryId, long epoch) {
    }

    OperatorMistakes(ServerNode server, CommittedMetadata metadata, FaultBudget budget, Recorder recorder) {
        this.recorder = recorder;
        this.server = server;
        this.metadata = metadata;
        this.budget = budget;
    }

    /** Backs up a log and a log directory, whether or not the broker runs. */
    void backUp(RandomSource random) {
        List<String> logs = logs();
        String log = logs.isEmpty() ? null : FaultSite.one(logs, random);
        if (log != null && !disk().names(log, false).contains(LogFileNames.TRUNCATING)
                && !ReplicaLog.isBeingReplaced(disk(), log)) {
            logBackups.put(log, new LogBackup(disk().backUp(log), endOffset(log)));
        }
        String directory = FaultSite.one(server.directories(), random);
        if (!server.isController() || !directory.equals(server.directories().get(0))) {
            diskBackups.computeIfAbsent(directory, this::backUpDisk);
        }
    }

    /** Returns null if the directory is not formatted. */
    private @Nullable DiskBackup backUpDisk(String directory) {
        byte[] identity = content(directory, LogFileNames.META_PROPERTIES);
        return identity == null ? null : new DiskBackup(disk().backUp(directory),
                metadata.processesOf(server.id()).size(), MetaProperties.decode(directory, identity).directoryId(),
                DirectoryEpoch.decode(directory, content(directory, LogFileNames.DIRECTORY_EPOCH)));
    }

    private byte @Nullable [] content(String directory, String name) {
        return disk().names(directory, false).contains(name) ? disk().content(directory + "/" + name) : null;
    }

    /** Returns one of the mistakes that are possible now. */
    @Nullable Runnable generate(RandomSource random) {
        List<String> logs = logs();
        if (logs.isEmpty() || !metadata.newest().metadataVersion().hasDirectories()) {
            return null;
        }
        String any = FaultSite.one(logs, random);
        List<Runnable> mistakes = new ArrayList<>();
        mistakes.add(inLog(any, random.nextInt(2) == 0 ? () -> disk().loseDirectory(any) : () -> delete(any, "")));
        List<String> closed = logs.stream().filter(this::isClosed).toList();
        recorder.excuses(FaultExcuse.ONLY_DETECTABLE_RESTORES, closed.size() < logs.size());
        List<String> segmented = closed.stream().filter(log -> segments(log).size() > 1).toList();
        if (!segmented.isEmpty()) {
            String log = FaultSite.one(segmented, random);
            // The loss of the first segment is the hardest to notice, because it resembles retention.
            String segment = random.nextInt(2) == 0 ? segments(log).get(0) : FaultSite.one(segments(log), random);
            boolean leavesHole = !segment.equals(segments(log).get(segments(log).size() - 1))
                    && !hasOneReplica(requireNonNull(partitionOf(log)));
            if (mayLeave(leavesHole)) {
                mistakes.add(inLog(log, () -> delete(log, segment.substring(0, segment.indexOf('.')))));
            }
            FileFault cut = FileFault.generate(segment, disk().content(log + "/" + segment), CUTS, random);
            if (cut != null && mayLeave(leavesHole || cut.field().equals(FileFault.INSIDE_STRUCTURE))) {
                mistakes.add(inLog(log, () -> cut.inject(disk(), log + "/" + segment, null)));
            }
        }
        closed.stream().filter(log -> logBackups.containsKey(log) && logBackups.get(log).endOffset < endOffset(log))
                .findFirst()
                .ifPresent(log -> mistakes.add(inLog(log, () -> requireNonNull(logBackups.remove(log)).restore.run())));
        BrokerImage registered = metadata.newest().cluster().broker(server.id());
        if (registered == null) {
            // The broker was decommissioned while it stopped, so the cluster could not recognize an outdated backup.
            return FaultSite.one(mistakes, random);
        }
        int process = metadata.processesOf(server.id()).indexOf(registered.incarnationId());
        diskBackups.forEach((directory, backup) -> {
            boolean isOlder = backup.processes <= process
                    || backup.epoch < registered.directoryEpochs().of(requireNonNull(backup.directoryId));
            if (isOlder && registered.logDirs().size() == server.directories().size()) {
                mistakes.add(() -> restoreDisk(directory));
            }
        });
        return FaultSite.one(mistakes, random);
    }

    /** Beyond the fault budget, the log may become the last copy, whose corruption only an operator can remove. */
    private boolean mayLeave(boolean corruption) {
        return !recorder.excuses(FaultExcuse.LAST_COPY_STAYS_READABLE, corruption && budget.mayBeExceeded());
    }

    /** A backup of a disk that was replaced since has another directory id, so the operator must confirm the loss. */
    private void restoreDisk(String directory) {
        DiskBackup backup = requireNonNull(diskBackups.remove(directory));
        byte[] identity = content(directory, LogFileNames.META_PROPERTIES);
        backup.restore.run();
        if (identity == null
                || !Objects.equals(backup.directoryId, MetaProperties.decode(directory, identity).directoryId())) {
            disk().touch(directory + "/" + LogFileNames.REPLACED);
        }
    }

    private Runnable inLog(String log, Runnable mistake) {
        return () -> {
            TopicPartition partition = requireNonNull(partitionOf(log));
            budget.logLost(server, partition);
            boolean isLastCopy =
                    hasOneReplica(partition) && recorder.isBeyondBudget() && recorder.presentKey(partition) != null;
            ReplicaLog before = isLastCopy ? ReplicaLog.read(disk(), log, 0) : null;
            mistake.run();
            if (before != null) {
                recordLoss(partition, before,
                        disk().isDirectory(log) ? ReplicaLog.read(disk(), log, 0).records() : Map.of());
            }
        };
    }

    private boolean hasOneReplica(TopicPartition partition) {
        TopicImage topic = metadata.newest().topics().topic(partition.topic());
        PartitionImage state = topic == null ? null : topic.partition(partition.partition());
        return state != null && state.replicas().size() == 1;
    }

    /**
     * A partition's only replica may skip the offsets of its lost records, instead of reusing them. A backup from
     * before a power failure may have other records at those offsets.
     */
    private void recordLoss(TopicPartition partition, ReplicaLog before, Map<Long, ReplicaLog.Entry> after) {
        List<Long> lost = before.records().entrySet().stream()
                .filter(record -> !record.getValue().equals(after.get(record.getKey()))).map(Map.Entry::getKey)
                .toList();
        if (after.isEmpty() && before.endOffset() > 0) {
            recorder.discards(partition, 0, before.endOffset());
        } else if (!lost.isEmpty()) {
            recorder.discards(partition, lost.get(0), lost.getLast() + 1);
        }
    }

    private void delete(String log, String prefix) {
        disk().names(log, false).stream().filter(name -> name.startsWith(prefix))
                .forEach(name -> disk().lose(log + "/" + name));
    }

    private List<String> logs() {
        List<String> logs = new ArrayList<>();
        for (String directory : server.directories()) {
            disk().names(directory, true).stream().map(name -> directory + "/" + name)
                    .filter(path -> disk().isDirectory(path) && partitionOf(path) != null
                            && !requireNonNull(partitionOf(path)).isMetadata())
                    .forEach(logs::add);
        }
        return logs;
    }

    private static @Nullable TopicPartition partitionOf(String log) {
        return LogFileNames.partitionOf(log.substring(log.lastIndexOf('/') + 1));
    }

    private boolean isClosed(String log) {
        return disk().names(log.substring(0, log.lastIndexOf('/')), false).contains(LogFileNames.CLEAN_SHUTDOWN);
    }

    private List<String> segments(String log) {
        return disk().names(log, false).stream().filter(name -> name.endsWith(LogFileNames.LOG)).toList();
    }

    private long endOffset(String log) {
        return ReplicaLog.read(disk(), log, Long.MAX_VALUE).endOffset();
    }

    private SimDisk disk() {
        return server.node().disk();
    }
}

package dev.seedlog.node.tool;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskLock;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SidecarFormatCheck;
import dev.seedlog.log.file.UnsupportedFormatException;
import dev.seedlog.log.recovery.CorruptBatchDiscarder;
import java.util.List;
import java.util.function.Consumer;

/**
 * Implements {@code seedlog discard-corrupt}, which discards the corrupt records of one replica on a stopped broker.
 * See {@link CorruptBatchDiscarder}.
 *
 * @param partitionName the topic and the partition, such as {@code orders-0}
 * @param execute false to show the plan only
 * @param out receives the output lines; called on the first shard
 */
public record DiscardCorruptProgram(NodeConfig config, String partitionName, boolean execute, Consumer<String> out)
        implements NodeProgram {

    private static final int CONFIGURATION = 2;
    private static final int FAILURE = 5;
    private static final List<String> CONSEQUENCES = List.of("",
            "Consumers will skip these offsets, and the corrupt replicas will fetch their logs from this replica.",
            "In a compacted topic, an earlier value of a lost key may reappear, even if the key was deleted.",
            "A lost transaction marker leaves its transaction open, or merges it with the producer's next transaction.",
            "Do this on one replica only, and only if no replica is intact.", "");

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new ToolShard(env.shards().self() == 0 ? () -> run(env, control)
                : control::stopped);
    }

    private void run(ShardEnv env, NodeControl control) {
        try {
            giveUp(env, control);
        } catch (ConfigException | UnsupportedFormatException e) {
            control.fatal(CONFIGURATION, String.valueOf(e.getMessage()));
        } catch (CorruptFileException | DiskException e) {
            control.fatal(FAILURE, String.valueOf(e.getMessage()));
        }
    }

    private void giveUp(ShardEnv env, NodeControl control) {
        TopicPartition partition = LogFileNames.partitionOf(partitionName);
        if (partition == null || partition.isMetadata()) {
            throw new ConfigException(partitionName + " is not a valid partition name; use TOPIC-PARTITION, such as"
                    + " orders-0");
        }
        String directory = directoryOf(env.disk(), partition);
        SidecarFormatCheck.checkLogDirectory(env.disk(), directory);
        DiskLock lock = execute ? lock(env.disk(), directory) : null;
        CorruptBatchDiscarder giveUp = new CorruptBatchDiscarder(env, directory, partition);
        printPlan(giveUp, directory + "/" + partition);
        if (lock == null || giveUp.ranges().isEmpty()) {
            out.accept(giveUp.ranges().isEmpty() ? "Nothing was changed."
                    : "Nothing was changed. Stop this broker, then repeat this command with --execute.");
            giveUp.close();
            if (lock != null) {
                lock.release();
            }
            control.stopped();
            return;
        }
        String ending = giveUp.execute(failure -> {
            giveUp.close();
            lock.release();
            if (failure != null) {
                control.fatal(FAILURE, failure.getMessage() + "; repeat the command");
                return;
            }
            out.accept("Done. Start the broker.");
            control.stopped();
        });
        out.accept("Quarantining the bytes as " + directory + "/" + partition + "/*" + ending);
    }

    private void printPlan(CorruptBatchDiscarder giveUp, String path) {
        if (giveUp.ranges().isEmpty()) {
            out.accept("The broker has found no corrupt batch in " + path + " that can be discarded.");
        } else {
            out.accept("These records of " + path + " will be discarded, and their bytes quarantined:");
            giveUp.ranges().forEach(range -> out.accept("  " + range));
            CONSEQUENCES.forEach(out);
        }
        giveUp.remaining().forEach(corruption -> out.accept("This corruption will remain: " + corruption));
    }

    private String directoryOf(Disk disk, TopicPartition partition) {
        List<String> found = config.logDirs().stream().filter(each -> disk.exists(each + "/" + partition)).toList();
        if (found.size() != 1) {
            throw new ConfigException(found.size() + " of the log directories " + config.logDirs() + " have a log of "
                    + partition + "; exactly one must");
        }
        return found.get(0);
    }

    private DiskLock lock(Disk disk, String directory) {
        DiskLock lock = disk.tryLock(directory + "/" + LogFileNames.LOCK);
        if (lock == null) {
            throw new ConfigException(directory + " is in use: stop node " + config.nodeId() + " first");
        }
        return lock;
    }
}

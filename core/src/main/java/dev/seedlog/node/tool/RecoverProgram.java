package dev.seedlog.node.tool;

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
import dev.seedlog.metadata.MetadataReplayException;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.node.startup.NodeListeners;
import dev.seedlog.quorum.recovery.QuorumRecovery;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import java.util.List;
import java.util.function.Consumer;

/**
 * Implements {@code seedlog recover}, for use after a majority of the controllers have lost their disks. Rebuilds a
 * stopped controller's metadata log from the best surviving copy. See {@link QuorumRecovery}.
 */
public final class RecoverProgram implements NodeProgram {

    private static final int CONFIGURATION = 2;
    private static final int FAILURE = 5;

    private final NodeConfig config;
    private final CodecInstances instances;
    private final RecoverOptions options;
    private final Consumer<String> out;

    /** @param out receives the output lines; called on the first shard */
    public RecoverProgram(NodeConfig config, CodecInstances instances, RecoverOptions options, Consumer<String> out) {
        this.config = config;
        this.instances = instances;
        this.options = options;
        this.out = out;
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new ToolShard(env.shards().self() == 0 ? () -> run(env, control)
                : control::stopped);
    }

    private void run(ShardEnv env, NodeControl control) {
        Codecs codecs = new Codecs(instances);
        try {
            recover(env, control, codecs);
        } catch (ConfigException | UnsupportedFormatException e) {
            control.fatal(CONFIGURATION, String.valueOf(e.getMessage()));
        } catch (CorruptFileException | DiskException | MetadataReplayException | UnsupportedFeatureException e) {
            control.fatal(FAILURE, String.valueOf(e.getMessage()));
        } finally {
            codecs.close();
        }
    }

    private void recover(ShardEnv env, NodeControl control, Codecs codecs) {
        SidecarFormatCheck.checkLogDirectory(env.disk(), config.metadataLogDir());
        DiskLock lock = options.execute() ? lock(env.disk()) : null;
        QuorumRecovery recovery = new QuorumRecovery(env.disk(), new RecordReader(codecs), config, options.sources(),
                options.chosen());
        print(recovery.findings(env.clock().epochMillis()));
        String obstacle = recovery.obstacle();
        if (obstacle != null) {
            throw new ConfigException(obstacle);
        }
        Endpoints endpoints = NodeListeners.voterEndpoints(config, env.network(), recovery.needsEndpoints());
        print(recovery.plan());
        if (config.hasTieredStorage()) {
            print(List.of("Tiered topics keep their objects. Brokers neither write to nor delete from the object store"
                    + " until you run seedlog tier adopt. Never do that in a clone that shares the original's store."));
        }
        if (lock == null) {
            out.accept("Nothing was changed. Stop all nodes of the cluster, then repeat this command with --execute.");
            control.stopped();
            return;
        }
        recovery.execute(env, new BatchBuilder(codecs), endpoints, DirectoryIds.random(env.random()), failure -> {
            lock.release();
            if (failure != null) {
                control.fatal(FAILURE, failure.getMessage() + "; repeat the command before you start this node");
                return;
            }
            out.accept("Done.");
            recovery.nextSteps().forEach(out);
            control.stopped();
        });
    }

    private DiskLock lock(Disk disk) {
        DiskLock lock = disk.tryLock(config.metadataLogDir() + "/" + LogFileNames.LOCK);
        if (lock == null) {
            throw new ConfigException(config.metadataLogDir() + " is in use: stop node " + config.nodeId() + " first");
        }
        return lock;
    }

    private void print(List<String> paragraph) {
        paragraph.forEach(out);
        out.accept("");
    }
}

package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.quorum.Formatting;
import dev.seedlog.quorum.MetadataBootstrap;
import dev.seedlog.quorum.QuorumSettings;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import java.util.ArrayList;
import java.util.List;

/** Formats the directories of a node: writes the cluster id and the first metadata records, then stops. */
final class FormatShard implements ShardProgram, NodeDirectories.Listener {

    private static final int CONFIGURATION = 2;
    private static final int FAILURE = 5;
    private static final long NO_EPOCH = -1;

    private final NodeConfig config;
    private final FormatOptions options;
    private final Formatting formatting;
    private final ShardEnv env;
    private final NodeControl control;
    private final Codecs codecs;
    private final NodeDirectories directories;
    private boolean failed;

    FormatShard(NodeConfig config, CodecInstances instances, FormatOptions options,
            Formatting formatting, ShardEnv env, NodeControl control) {
        this.config = config;
        this.options = options;
        this.formatting = formatting;
        this.env = env;
        this.control = control;
        this.codecs = new Codecs(instances);
        this.directories = new NodeDirectories(env, config, this);
    }

    @Override
    public void start() {
        guarded(() -> {
            if (directories.identify()) {
                requireSame();
            } else {
                directories.join(options.clusterId());
            }
            directories.open();
        });
    }

    /** Validates that directories which are formatted already belong to the same cluster, and may be skipped. */
    private void requireSame() {
        if (!options.ignoreFormatted()) {
            throw new ConfigException("a log directory is formatted already, for cluster " + directories.clusterId()
                    + "; use --ignore-formatted to skip it");
        }
        if (!directories.requireClusterId().equals(options.clusterId())) {
            throw new ConfigException("a log directory is formatted already, for cluster " + directories.clusterId()
                    + ", not " + options.clusterId());
        }
    }

    @Override
    public void onAllOpen() {
        if (failed) {
            return;
        }
        if (formatting == Formatting.NONE) {
            close();
            return;
        }
        guarded(() -> MetadataBootstrap.prepare(env, directories.metadata(),
                QuorumSettings.of(config, options.clusterId(),
                        endpoints(config, formatting == Formatting.VOTER && config.voters().isEmpty())),
                codecs, formatting, options.firstRecords(), records -> close(),
                this::fail));
    }

    /**
     * The addresses of a controller.
     *
     * @param isOnlyVoter whether they are written to the log, so that host and port must be fixed
     */
    static Endpoints endpoints(NodeConfig config, boolean isOnlyVoter) {
        List<Endpoints.Endpoint> endpoints = new ArrayList<>();
        for (ListenerConfig listener : config.listeners()) {
            if (listener.controller()) {
                if (isOnlyVoter && (requireNonNull(listener.advertised()).port() == 0
                        || listener.advertised().host().isEmpty())) {
                    throw new ConfigException("listeners: the listener " + listener.name() + " of the only voter needs"
                            + " a host and a port, so that others find it");
                }
                endpoints.add(new Endpoints.Endpoint(listener.name(), requireNonNull(listener.advertised())));
            }
        }
        return new Endpoints(endpoints);
    }

    private void close() {
        int[] open = {directories.all().size()};
        for (LogDirectory directory : directories.all()) {
            guarded(() -> directory.closeCleanly(NO_EPOCH, () -> {
                if (--open[0] == 0) {
                    codecs.close();
                    control.stopped();
                }
            }));
        }
    }

    @Override
    public void onDirectoryOffline(LogDirectory directory, LogDirectoryOffline reason) {
        fail(String.valueOf(reason.getMessage()));
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (ConfigException | IllegalStateException e) {
            end(CONFIGURATION, String.valueOf(e.getMessage()));
        } catch (CorruptFileException | DiskException | LogDirectoryOffline e) {
            end(FAILURE, String.valueOf(e.getMessage()));
        }
    }

    private void fail(String why) {
        end(FAILURE, why);
    }

    private void end(int status, String why) {
        if (!failed) {
            failed = true;
            control.fatal(status, why);
        }
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
        throw new IllegalStateException("formatting uses no messages");
    }

    @Override
    public void endTurn() {
        // Each step writes its own data.
    }

    @Override
    public void stop() {
        end(FAILURE, "formatting was interrupted");
    }
}

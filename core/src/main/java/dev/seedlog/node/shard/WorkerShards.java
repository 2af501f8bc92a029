package dev.seedlog.node.shard;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.directory.FoundLogs;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.directory.LogReport;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.node.startup.NodeDirectories;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.server.admission.ConnectionAdmission;
import dev.seedlog.server.admission.ConnectionRates;
import dev.seedlog.server.pipeline.ApiDefinition;
import dev.seedlog.server.shard.MetadataGate;
import dev.seedlog.server.shard.ShardMailbox;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates a node's worker shards from the control loop. Each startup or shutdown step is sent to all workers, and
 * completes when every worker has acknowledged it. A shutdown or fatal error cancels the step in progress. This class
 * also handles the workers' checkpoint and connection admission requests.
 */
public final class WorkerShards {

    private final ShardMailbox mailbox;
    private final NodeDirectories directories;
    private final ConnectionRates admission;
    private final MetadataGate gate;
    private final List<ShardMetadataFeed> feeds;
    /** The progress of each worker that is still recovering logs. */
    private final Map<Integer, String> loading = new TreeMap<>();
    /** The number of workers that have not yet acknowledged the current step. */
    private int waitingFor;
    /** The completion callback of the current step, or null if no step is in progress. */
    private @Nullable Runnable whenAllDid;
    /** Whether metadata changes are being forwarded to the workers. */
    private boolean following;
    /** Whether shutdown has started, so that late acknowledgements of startup steps are ignored. */
    private boolean closing;
    /** Whether a fatal error has occurred, so that only ResponsesFlushed counts as an acknowledgement. */
    private boolean failing;

    public WorkerShards(ShardMailbox mailbox, NodeDirectories directories, ConnectionRates admission) {
        this.mailbox = mailbox;
        this.directories = directories;
        this.admission = admission;
        this.gate = new MetadataGate(mailbox.count());
        this.feeds = IntStream.range(0, mailbox.count())
                .mapToObj(shard -> new ShardMetadataFeed(change -> mailbox.send(shard, change))).toList();
    }

    /** Tells the workers to recover their logs. */
    public void load(MetadataImage image, long offset, Runnable done) {
        begin(done);
        for (int shard = 0; shard < mailbox.count(); shard++) {
            PartitionOwners owners = new PartitionOwners(shard, mailbox.count());
            List<ShardControlMessage.Directory> shares = new ArrayList<>();
            for (LogDirectory directory : directories.data()) {
                shares.add(shareOf(directory, owners));
            }
            mailbox.send(shard, new ShardControlMessage.Load(image, offset, shares));
        }
        endIfAllDid();
    }

    private static ShardControlMessage.Directory shareOf(LogDirectory directory, PartitionOwners owners) {
        FoundLogs logs = FoundLogs.none();
        if (!directory.health().isOnline()) {
            return new ShardControlMessage.Directory(directory.path(), null, directory.health().reason(), logs);
        }
        for (TopicPartition partition : directory.partitions()) {
            if (owners.here(partition.topic(), partition.partition())) {
                logs.add(directory, partition);
            }
        }
        return new ShardControlMessage.Directory(directory.path(), directory.directoryId(), null, logs);
    }

    /** Describes the progress of log recovery. */
    public String loadProgress() {
        return String.join("; ", loading.values());
    }

    /** Tells the workers to apply the metadata and to accept connections on the node's listeners. */
    public void follow(MetadataQuorum quorum, Map<String, HostPort> listeners, List<ApiDefinition<?>> offers,
            Runnable done) {
        begin(done);
        following = true;
        mailbox.sendToOthers(
                new ShardControlMessage.Follow(directories.requireClusterId(), quorum.image(), quorum.appliedOffset(),
                        quorum.kraftVersion(), new LinkedHashMap<>(listeners), offers));
        endIfAllDid();
    }

    /** Sends a metadata change to the workers. */
    public void onMetadata(MetadataImage image, MetadataDelta delta, long offset) {
        if (following) {
            long change = gate.changed(!delta.removedTopics().isEmpty());
            feeds.forEach(feed -> feed.offer(new ShardControlMessage.Changed(image, delta, offset, change)));
        }
    }

    /** Sends messages to the other shards. */
    public ShardMailbox mailbox() {
        return mailbox;
    }

    /** Delays responses about new metadata until all shards have applied it. */
    public MetadataGate gate() {
        return gate;
    }

    public ConnectionRates admission() {
        return admission;
    }

    /** Tells the workers to start serving clients. */
    public void serve() {
        sendAfterMetadata(new ShardControlMessage.Serve());
    }

    /** Tells the workers that a log directory is offline. */
    public void directoryOffline(String path, LogDirectoryOffline reason) {
        mailbox.sendToOthers(new ShardControlMessage.Offline(path, reason));
    }

    /** Tells the workers to close their connections and logs, cancelling any step in progress. */
    public void close(Runnable done) {
        begin(done);
        following = false;
        closing = true;
        gate.open();
        sendAfterMetadata(new ShardControlMessage.Close());
        endIfAllDid();
    }

    /**
     * Tells the workers to send their pending responses before the node stops because of an error.
     *
     * @param done called once, when all responses have been sent
     */
    public void flushResponses(Runnable done) {
        begin(done);
        following = false;
        failing = true;
        gate.open();
        sendAfterMetadata(new ShardControlMessage.FlushResponses());
        endIfAllDid();
    }

    private void sendAfterMetadata(ShardControlMessage message) {
        feeds.forEach(ShardMetadataFeed::flush);
        mailbox.sendToOthers(message);
    }

    private void begin(Runnable done) {
        waitingFor = mailbox.count();
        whenAllDid = done;
    }

    /** Counts a worker's acknowledgement, unless it belongs to a cancelled step. */
    private void oneDid(boolean ofThisStep) {
        if (ofThisStep) {
            waitingFor--;
            endIfAllDid();
        }
    }

    private void endIfAllDid() {
        if (waitingFor == 0 && whenAllDid != null) {
            Runnable done = whenAllDid;
            whenAllDid = null;
            done.run();
        }
    }

    /** Handles a message from a worker. */
    public void onMail(int from, ShardControlMessage mail) {
        if (mail instanceof ShardControlMessage.Loaded || mail instanceof ShardControlMessage.Following) {
            loading.remove(from);
            oneDid(!closing && !failing);
        } else if (mail instanceof ShardControlMessage.LoadProgress progress) {
            loading.put(from, "shard " + from + " has " + progress.description());
        } else if (mail instanceof ShardControlMessage.Closed) {
            oneDid(!failing);
        } else if (mail instanceof ShardControlMessage.ResponsesFlushed) {
            oneDid(true);
        } else if (mail instanceof ShardControlMessage.Applied applied) {
            feeds.get(from).onApplied();
            gate.seen(from, applied.number());
        } else if (mail instanceof ShardControlMessage.Arrived client) {
            admit(from, client);
        } else if (mail instanceof ShardControlMessage.Left client) {
            admission.left(client.listener(), client.address());
        } else {
            onDirectoryMail(from, mail);
        }
    }

    private void admit(int from, ShardControlMessage.Arrived client) {
        Consumer<ConnectionAdmission.Decision> reply =
                decision -> mailbox.send(from, new ShardControlMessage.Admitted(client.number(), decision));
        ConnectionAdmission.Decision decision = admission.ask(client.listener(), client.address(), reply);
        if (decision != ConnectionAdmission.Decision.LATER) {
            reply.accept(decision);
        }
    }

    private void onDirectoryMail(int from, ShardControlMessage mail) {
        if (mail instanceof ShardControlMessage.Reports received) {
            LogDirectory directory = directories.at(received.path());
            for (LogReport report : received.reports()) {
                directory.report(report.partition(), report.offsets());
            }
        } else if (mail instanceof ShardControlMessage.Checkpoint asked) {
            LogDirectory directory = directories.at(asked.path());
            // The log may still be recovering, so it must not count as loaded, which would allow a clean shutdown.
            whenDurable(from, asked.number(), directory,
                    done -> directory.checkpoint(asked.report().partition(), asked.report().offsets(), done));
        } else if (mail instanceof ShardControlMessage.RecordsLost lost) {
            LogDirectory directory = directories.at(lost.path());
            whenDurable(from, lost.number(), directory, directory::recordsLost);
        } else if (mail instanceof ShardControlMessage.Cleaned log) {
            LogDirectory directory = directories.at(log.path());
            whenDurable(from, log.number(), directory, done -> directory.cleaned(log.partition(), log.offset(), done));
        } else if (mail instanceof ShardControlMessage.Forgotten gone) {
            directories.at(gone.path()).forget(gone.partition());
        } else if (mail instanceof ShardControlMessage.Offline failed) {
            directories.at(failed.path()).health().wentOffline(failed.reason());
        }
    }

    /** Replies when the directory's write is durable or has failed. */
    private void whenDurable(int from, long number, LogDirectory directory, Consumer<DiskDone> write) {
        try {
            write.accept(failure -> mailbox.send(from, new ShardControlMessage.Checkpointed(number, failure)));
        } catch (LogDirectoryOffline e) {
            mailbox.send(from, new ShardControlMessage.Checkpointed(number,
                    new DiskException(DiskException.Kind.IO_ERROR, directory.path(), "the directory is offline", e)));
        } catch (DiskException e) {
            directory.health().fail("writing a checkpoint", e);
            mailbox.send(from, new ShardControlMessage.Checkpointed(number, e));
        }
    }
}

package dev.seedlog.quorum.raft;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.InvariantViolation;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.quorum.snapshot.SnapshotReader;
import dev.seedlog.quorum.snapshot.SnapshotRetention;
import dev.seedlog.quorum.snapshot.SnapshotStore;
import dev.seedlog.quorum.storage.CommittedOffsetFile;
import dev.seedlog.quorum.storage.FormerVoters;
import dev.seedlog.quorum.storage.MetadataLogReader;
import dev.seedlog.quorum.storage.MetadataRepair;
import dev.seedlog.quorum.storage.MetadataScrubber;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.quorum.storage.QuorumSettings;
import dev.seedlog.quorum.storage.QuorumStateStore;
import dev.seedlog.raft.QuorumState;
import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.raft.RaftEffect;
import dev.seedlog.raft.RaftInput;
import dev.seedlog.raft.RaftResponse;
import dev.seedlog.raft.RaftRole;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.raft.message.ControlRecords;
import dev.seedlog.raft.message.SlicePayload;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import java.util.TreeMap;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the I/O that the Raft kernel requests: appending, flushing, truncating, transferring snapshots, persisting
 * the vote and sending messages.
 *
 * <p>The kernel describes each action as a {@link RaftEffect}. Effects are executed in order, and asynchronous
 * operations report their completion to the kernel as a {@link RaftInput}. Log flushes are deferred to the end of the
 * event loop iteration, so that one flush covers all of the iteration's appends. An instance serves a single kernel,
 * and is replaced when the log is repaired.
 */
final class RaftEffects {

    /** The callbacks to the driver. */
    interface Driver {

        /** Passes an input to the kernel, after the current step if there is one. */
        void give(RaftInput input);

        /** Schedules a callback to run between kernel steps, where it can safely append to the log. */
        void later(Runnable callback);

        /** Reports the base offset assigned to the append in progress. */
        void appended(long baseOffset);

        /** The kernel's shutdown is complete. */
        void shutdownCompleted();

        /** Runs {@code work} only if the replica is running. A failure stops the replica or starts a repair. */
        void whileRunning(Runnable work);

        /** Takes the log directory offline after a disk error. */
        void diskFailed(DiskException failure);

        /** The latest voter set. */
        VoterSet voters();
    }

    private static final Logger LOG = LoggerFactory.getLogger(RaftEffects.class);
    private static final int MIN_VOTERS_FOR_REPAIR = 3;

    private final Driver driver;
    private final QuorumSettings settings;
    private final RaftListener listener;
    private final ShardEnv env;
    private final BatchBuilder builder;
    private final QuorumObserver observer;
    private final PartitionLog log;
    private final SnapshotStore snapshots;
    private final QuorumPeers peers;
    private final RaftMetrics metrics;
    private final QuorumStateStore quorumState;
    private final SnapshotReader reader;
    private final SnapshotRetention retention;
    private final MetadataLogReader logReader;
    private final CommittedOffsetFile commitMark;
    private final MetadataScrubber scrubber;
    /** The reply callbacks of the requests that the kernel has not yet responded to, by request id. */
    private final TreeMap<Long, RaftReply> replies = new TreeMap<>();
    /** The id assigned to the most recent incoming request. */
    private long nextRequestId;
    /** The kernel's latest outstanding flush request, or null. Truncation and snapshot installation cancel it. */
    private RaftEffect.@Nullable FlushLog flush;
    /** Whether {@link #flush} has been passed on to the log. */
    private boolean flushRequested;
    /** The input to deliver when the current truncation or snapshot installation completes, or null. */
    private @Nullable RaftInput whenAppendable;
    /** The last downloaded snapshot that was corrupt. Used to avoid logging the same rejection repeatedly. */
    private SnapshotId lastRejected = SnapshotId.NONE;

    RaftEffects(Driver driver, QuorumSettings settings, RaftListener listener, ShardEnv env, BatchBuilder builder,
            RecordReader recordReader, QuorumObserver observer,
            PartitionLog log, SnapshotStore snapshots, QuorumPeers peers) {
        this.driver = driver;
        this.settings = settings;
        this.listener = listener;
        this.env = env;
        this.builder = builder;
        this.observer = observer;
        this.log = log;
        this.snapshots = snapshots;
        this.peers = peers;
        this.metrics = new RaftMetrics(env.clock()::nanoTime);
        this.quorumState = new QuorumStateStore(env.disk(), log.directory(),
                generation -> driver.give(new RaftInput.QuorumStatePersisted(generation)), driver::diskFailed);
        this.reader = new SnapshotReader(env.disk(), recordReader);
        this.retention = new SnapshotRetention(env, log, snapshots, settings.snapshots(), reader);
        this.logReader = new MetadataLogReader(log);
        this.commitMark = new CommittedOffsetFile(env.disk(), log.directory());
        this.scrubber = new MetadataScrubber(env.timers(), log, snapshots, reader,
                () -> driver.voters().size() >= MIN_VOTERS_FOR_REPAIR
                        || driver.voters().voter(settings.nodeId()) == null,
                driver::whileRunning);
    }

    /** Releases files and timers. Writes that have begun continue, see {@link #isWriting()}. */
    void close() {
        scrubber.stop();
        commitMark.close();
        snapshots.close();
    }

    /** Rejects all requests that still await a response. Called when the kernel is discarded. */
    void rejectPending() {
        while (!replies.isEmpty()) {
            replies.pollFirstEntry().getValue().reply(new RaftResponse.Rejected(ErrorCode.BROKER_NOT_AVAILABLE),
                    Payload.EMPTY);
        }
    }

    /** Whether the quorum state or a snapshot is being written. */
    boolean isWriting() {
        return quorumState.isWriting() || snapshots.isWriting();
    }

    /** Reports the elections, appends and commits. */
    void report(MetricReport report) {
        metrics.report(report);
    }

    /**
     * Registers the reply callback for an incoming request.
     *
     * @return the request id for the kernel
     */
    long expectReply(RaftReply reply) {
        replies.put(++nextRequestId, reply);
        return nextRequestId;
    }

    void carryOut(RaftEffect effect) {
        if (effect instanceof RaftEffect.PersistQuorumState persist) {
            VoterSet voters = persist.wasSoleVoter() ? FormerVoters.onlyLocal(settings) : driver.voters();
            quorumState.write(persist.generation(),
                    QuorumStateFile.write(persist.state(), persist.kraftVersion(), voters));
            reportVote(persist.state());
        } else if (effect instanceof RaftEffect.SendRequest send) {
            peers.send(send);
        } else if (effect instanceof RaftEffect.Reply reply) {
            reply(reply);
        } else if (effect instanceof RaftEffect.ReplyWithRecords reply) {
            replyWithRecords(reply);
        } else if (effect instanceof RaftEffect.ReplyWithSnapshot reply) {
            replyWithSnapshot(reply);
        } else if (effect instanceof RaftEffect.CommitAdvanced commit) {
            driver.later(() -> committed(commit.highWatermark()));
        } else if (effect instanceof RaftEffect.LoadSnapshot load) {
            driver.later(() -> listener.onLoadSnapshot(load.id()));
        } else if (effect instanceof RaftEffect.RoleChanged changed) {
            metrics.role(changed.role());
            driver.later(() -> {
                log.write();
                if (changed.role() == RaftRole.LEADER) {
                    observer.leads(settings.nodeId(), changed.epoch());
                }
                listener.onRole(changed.role(), changed.epoch(), changed.leaderId());
            });
        } else if (effect instanceof RaftEffect.RepairCompleted) {
            MetadataRepair.complete(env, log, failure -> {
                if (failure != null) {
                    driver.diskFailed(failure);
                }
            });
        } else if (effect instanceof RaftEffect.ShutdownCompleted) {
            driver.shutdownCompleted();
        } else {
            carryOutOnLog(effect);
        }
    }

    /**
     * Sends a response. As with other metadata changes, a voter change is acknowledged only after the commit has been
     * recorded in the {@link CommittedOffsetFile} and applied.
     */
    private void reply(RaftEffect.Reply reply) {
        if (reply.response() instanceof RaftResponse.VoterChange) {
            driver.later(() -> send(reply));
        } else {
            send(reply);
        }
    }

    private void send(RaftEffect.Reply reply) {
        requireNonNull(replies.remove(reply.requestId())).reply(reply.response(), Payload.EMPTY);
    }

    /** Logs a new vote. If the leader is already known, the state only repeats an earlier vote and is not logged. */
    private void reportVote(QuorumState state) {
        if (state.hasVoted() && !state.hasLeader()) {
            env.probes().report(LOG, new QuorumEvent.Voted(state.voted().id(), state.epoch()));
        }
    }

    private void carryOutOnLog(RaftEffect effect) {
        if (effect instanceof RaftEffect.AppendRecords append) {
            append(append.baseOffset(), append.epoch(), ((SlicePayload) append.payload()).slice());
            driver.appended(append.baseOffset());
        } else if (effect instanceof RaftEffect.AppendLeaderChange append) {
            BufferSlice built = ControlRecords.leaderChangeBatch(builder, append.offset(), append.change(),
                    env.clock().clusterMillis());
            append(append.offset(), append.change().epoch(), BufferSlice.of(built.toByteArray()));
        } else if (effect instanceof RaftEffect.AppendVoters append) {
            BufferSlice built = ControlRecords.votersBatch(builder, append, env.clock().clusterMillis());
            append(append.offset(), append.epoch(), BufferSlice.of(built.toByteArray()));
            env.probes().report(LOG, new QuorumEvent.AppendedVoters(
                    append.voters().voters().stream().map(voter -> voter.key().id()).toList(), append.offset(),
                    append.epoch()));
        } else if (effect instanceof RaftEffect.AppendFetched append) {
            BufferSlice batches = ((SlicePayload) append.batches().payload()).slice();
            AppendResult result = log.appendAsFollower(batches.buffer(), batches.offset(), batches.lengthBytes());
            if (!result.isInLog() || result.baseOffset() != append.batches().baseOffset()) {
                // The kernel tracks offsets by counting its appends. If the log differed, nodes would have different
                // records at the same offset.
                throw new InvariantViolation("quorum-append", "records fetched from offset "
                        + append.batches().baseOffset() + " on do not continue the log, which ends at "
                        + log.queuedEndOffset() + ": " + result.status());
            }
            metrics.fetched(result.lastOffset() + 1 - result.baseOffset());
        } else if (effect instanceof RaftEffect.FlushLog wanted) {
            flush = wanted;
            flushRequested = false;
        } else if (effect instanceof RaftEffect.TruncateLog truncate) {
            truncate(truncate);
        } else if (effect instanceof RaftEffect.BeginSnapshot begin) {
            snapshots.beginDownload(begin.id());
        } else if (effect instanceof RaftEffect.WriteSnapshot write) {
            snapshots.write(write.position(), ((SlicePayload) write.bytes()).slice());
        } else if (effect instanceof RaftEffect.AbandonSnapshot abandon) {
            snapshots.abandonDownload(abandon.id());
        } else if (effect instanceof RaftEffect.InstallSnapshot install) {
            install(install);
        } else if (effect instanceof RaftEffect.ReleaseLogBefore) {
            retention.apply();
        }
        // RejectAppend needs no action: the caller sees that no offset was assigned.
    }

    private void append(long baseOffset, int epoch, BufferSlice batch) {
        AppendResult result = log.appendAsLeader((MutableDirectBuffer) batch.buffer(), batch.offset(),
                batch.lengthBytes(), epoch, AppendOrigin.REPLICATION);
        Invariant.check(result.isInLog() && result.baseOffset() == baseOffset, "quorum-append",
                "the leader appends at offset %d, but the log continues at %d", baseOffset, result.baseOffset());
        metrics.appended(result.lastOffset(), (int) (result.lastOffset() + 1 - baseOffset));
    }

    private void replyWithRecords(RaftEffect.ReplyWithRecords reply) {
        log.write();
        // Verify committed batches before sending them, or the follower would keep rejecting a corrupt batch. Newer
        // batches are verified by the metadata loader when they commit.
        long toOffset = reply.fromOffset() < log.highWatermark()
                ? logReader.verifySome(reply.fromOffset(), reply.toOffset()) : reply.toOffset();
        LogRead read = log.read(reply.fromOffset(), Math.max(1, reply.maxBytes()), true, toOffset);
        requireNonNull(replies.remove(reply.requestId())).reply(reply.header(),
                read.region() == null ? Payload.EMPTY : Payload.of(read.region()));
    }

    private void replyWithSnapshot(RaftEffect.ReplyWithSnapshot reply) {
        RaftResponse.FetchSnapshot header = reply.header();
        if (header.position() == 0) {
            reader.readControls(snapshots.path(header.snapshotId()));
        }
        requireNonNull(replies.remove(reply.requestId())).reply(header,
                Payload.of(snapshots.region(header.snapshotId(), header.position(), reply.maxBytes())));
    }

    private void markCommitted() {
        if (log.isAppendable()) {
            commitMark.advanceTo(Math.min(log.highWatermark(), log.flushedEndOffset()));
        }
    }

    private void committed(long highWatermark) {
        log.write();
        log.highWatermark(highWatermark);
        markCommitted();
        metrics.committed(highWatermark);
        listener.onCommitted(highWatermark);
    }

    private void truncate(RaftEffect.TruncateLog truncate) {
        log.write();
        flush = null;
        boolean dropped = log.truncateTo(truncate.endOffset());
        // The offset is the end of an epoch, and therefore a batch boundary.
        Invariant.check(log.logEndOffset() == truncate.endOffset(), "quorum-truncation",
                "truncation within a batch: the log ends at offset %d instead of %d", log.logEndOffset(),
                truncate.endOffset());
        RaftInput done = new RaftInput.LogTruncated(truncate.generation());
        if (dropped) {
            whenAppendable = done;
        } else {
            driver.give(done);
        }
    }

    private void install(RaftEffect.InstallSnapshot install) {
        log.write();
        flush = null;
        try {
            listener.checkSnapshot(install.id(),
                    reader.read(snapshots.partPath(install.id()), install.id().endOffset() - 1).records());
        } catch (CorruptFileException e) {
            if (!install.id().equals(lastRejected)) {
                env.probes().report(LOG, new QuorumEvent.RejectedSnapshot(e.getMessage()));
            }
            lastRejected = install.id();
            snapshots.abandonDownload(install.id());
            driver.give(new RaftInput.SnapshotRejected(install.generation()));
            return;
        }
        snapshots.finishDownload(install.id(), failure -> {
            if (failure != null) {
                driver.diskFailed(failure);
            } else {
                driver.whileRunning(() -> replaceBy(install));
            }
        });
    }

    private void replaceBy(RaftEffect.InstallSnapshot install) {
        SnapshotId id = install.id();
        whenAppendable = new RaftInput.SnapshotInstalled(install.generation(), id,
                reader.readControls(snapshots.path(id)).controls());
        log.truncateFullyAndStartAt(id.endOffset());
        env.probes().hit("quorum.snapshot.fetched");
    }

    /** Whether a flush is needed. */
    boolean wantsFlush() {
        return flush != null && !flushRequested && log.isAppendable();
    }

    /** Starts the pending flush. Called after this event loop iteration's appends have been written. */
    void requestFlushes() {
        if (flush != null && log.isAppendable()) {
            onFlushed();
            if (flush != null && !flushRequested) {
                // A flush only covers written records, and completed flushes may have caused more appends.
                log.write();
                flushRequested = true;
                log.requestFlush();
            }
        }
    }

    /** Reports the pending flush to the kernel if it is complete. */
    void onFlushed() {
        markCommitted();
        if (flush != null && log.isAppendable() && log.flushedEndOffset() >= flush.endOffset()) {
            RaftInput done = new RaftInput.LogFlushed(flush.generation(), flush.endOffset());
            flush = null;
            driver.give(done);
        }
    }

    void onAppendable() {
        if (whenAppendable != null) {
            RaftInput done = whenAppendable;
            whenAppendable = null;
            driver.give(done);
        }
    }
}

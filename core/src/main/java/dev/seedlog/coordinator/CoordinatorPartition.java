package dev.seedlog.coordinator;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.CoordinatorStateMachine;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.machine.Requester;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.machine.StateMachineErrors;
import dev.seedlog.machine.StateMachineRunner;
import dev.seedlog.machine.StateMachineStatus;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.replica.leader.AppendOutcome;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.leader.PendingLeadershipCheck;
import dev.seedlog.replica.leader.TransactionMarker;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the coordinator for one internal topic partition that this broker leads. An instance lasts for one leader epoch.
 */
final class CoordinatorPartition<T, M extends CoordinatorStateMachine<T>> {

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorPartition.class);

    /** The maximum number of the node's own commands that wait for a commit. Clients have separate limits. */
    private static final int MAX_OWN_PENDING_RESPONSES = 10_000;
    /** The interval of attempts to load a corrupt log, which the operator may replace by a copy. */
    private static final long RELOAD_NANOS = 10_000_000_000L;
    /** The time limit for a confirmation of the leadership. Other requests of the connection wait as long. */
    private static final long LEADERSHIP_CHECK_NANOS = 500_000_000;

    private final PartitionLeader leader;
    private final ShardEnv env;
    private final long commitTimeoutNanos;
    private final M machine;
    private final StateMachineRunner<T> host;
    private final CoordinatorLog<T> log;
    private final CoordinatorLoader<T> loader;
    private final LogPruner pruner;
    private final Timer loading;
    private final ScanBudget scans;
    private final Supplier<MetadataImage> metadata;
    /** The deleted topics that the state machine learns of once it is active, one set for each metadata change. */
    private final List<SortedSet<String>> deletions = new ArrayList<>();
    private LogLoad<T> load;
    private long loadStartNanos;
    private long loadNanos;
    private long replayedRecords;
    private boolean ended;

    CoordinatorPartition(CoordinatorShard shard, PartitionLeader leader, Supplier<MetadataImage> metadata, M machine,
            CoordinatorLog<T> log, CoordinatorLoader<T> loader, long commitTimeoutNanos) {
        this.leader = leader;
        this.metadata = metadata;
        this.machine = machine;
        this.env = shard.env();
        this.log = log;
        this.loader = loader;
        this.pruner = new LogPruner(leader);
        this.commitTimeoutNanos = commitTimeoutNanos;
        host = new StateMachineRunner<>(machine, log, StateMachineErrors.COORDINATOR, env.clock(), env.timers(),
                env.faults(), shard.failures(), MAX_OWN_PENDING_RESPONSES);
        scans = shard.scans();
        loading = env.timers().create("coordinator-load", this::loadStep);
        // Topics may have been deleted while there was no coordinator. Their names are unknown, but the image is
        // enough.
        deletions.add(Collections.emptySortedSet());
        begin();
        loading.startIn(0);
    }

    M machine() {
        return machine;
    }

    /** Adds this coordinator to a report. */
    void addTo(CoordinatorCounts counts) {
        if (load.state() == LoadState.FAILED) {
            counts.addFailed();
        } else if (host.state() == StateMachineStatus.ACTIVE) {
            counts.addActive(loadNanos);
        } else {
            counts.addLoading();
        }
    }

    private void begin() {
        loadStartNanos = env.clock().nanoTime();
        load = loader.begin(leader.log(), new Replay());
        host.begin(leader.leaderEpoch());
    }

    <A> void submit(Function<M, Command<T, A>> command, Reply<A> reply) {
        // The groups' commands time out after offsets.commit.timeout.ms.
        host.submit(command.apply(machine), env.clock().nanoTime() + commitTimeoutNanos,
                new CheckedReply<>(reply));
    }

    /**
     * Like {@link #submit}, for a read that must not miss a commit of a later coordinator: {@code noOp} is committed
     * first. A deposed coordinator cannot do that. Below min.insync.replicas, the controller confirms the leadership.
     */
    <A> void submitLatestRead(Function<M, Command<T, A>> command, T noOp, Reply<A> reply) {
        boolean canCommit = leader.hasMinInsyncReplicas();
        submit(reading -> at -> {
            Decision<T, A> read = command.apply(reading).decide(at);
            return canCommit ? Decision.atomic(confirmation(noOp), read.response()) : read;
        }, new Reply<>() {
            @Override
            public void respond(A response) {
                if (canCommit) {
                    reply.respond(response);
                } else {
                    afterLeadershipCheck(reply, () -> reply.respond(response));
                }
            }

            @Override
            public void reject(Rejection rejection) {
                // Consumers of all versions look for the coordinator again after this error.
                reply.reject(rejection.error() == ErrorCode.COORDINATOR_NOT_AVAILABLE
                        ? StateMachineErrors.COORDINATOR.notLeader() : rejection);
            }

            @Override
            public void whenAbandoned(Runnable action) {
                reply.whenAbandoned(action);
            }

            @Override
            public @Nullable Requester requester() {
                return reply.requester();
            }
        });
    }

    private static <T> List<T> confirmation(T noOp) {
        return List.of(noOp);
    }

    /** Responds when the controller has confirmed the leadership. Otherwise the error is NOT_COORDINATOR. */
    private void afterLeadershipCheck(Reply<?> reply, Runnable respond) {
        PendingLeadershipCheck.begin(leader, env.timers(), LEADERSHIP_CHECK_NANOS, problem -> {
            if (problem == ErrorCode.NONE) {
                respond.run();
            } else {
                reply.reject(StateMachineErrors.COORDINATOR.notLeader());
            }
        });
    }

    /** Like {@link #submit}, for records in a producer's transaction. A newer producer epoch fences the older one. */
    <A> void submitInTransaction(ProducerIdAndEpoch producer, Function<M, Command<T, A>> command, Reply<A> reply) {
        if (leader.log().producers().isFenced(producer.id(), producer.epoch())) {
            reply.reject(Rejection.of(ErrorCode.INVALID_PRODUCER_EPOCH));
            return;
        }
        AppendOutcome overLimit = leader.admitProducer(producer.id());
        if (overLimit == null) {
            submit(command, reply);
        } else {
            reply.reject(new Rejection(overLimit.error(), overLimit.message()));
        }
    }

    /**
     * Ends a transaction. The reply is sent when the marker is committed. Its records take effect before that, so that
     * later requests see them (KAFKA-17507).
     */
    void endTransaction(TransactionMarker marker, Reply<ErrorCode> reply) {
        Rejection rejection =
                host.state() == StateMachineStatus.ACTIVE ? log.admit() : StateMachineErrors.COORDINATOR.loading();
        if (rejection != null) {
            reply.reject(rejection);
            return;
        }
        AppendOutcome outcome = leader.endTransaction(marker);
        if (!outcome.accepted()) {
            reply.reject(Rejection.of(outcome.error()));
            return;
        }
        try {
            machine.transactionEnded(marker.producerId(), marker.isCommit());
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            throw InvariantViolation.interrupted("the end of a transaction in " + leader.log().partition(), e);
        }
        submit(deciding -> at -> Decision.read(ErrorCode.NONE), reply);
    }

    /** Deletes the start of the log. {@code firstNeededOffset} reads the offset below which no record counts. */
    void prune(Function<M, Command<T, Long>> firstNeededOffset) {
        // The next round tries again after a rejection.
        submit(firstNeededOffset, Reply.of(pruner::prune, rejection -> {}));
    }

    long logStartOffset() {
        return leader.log().logStartOffset();
    }

    void highWatermarkMoved() {
        log.highWatermarkMoved();
        host.highWatermarkMoved();
        deleteTopics();
    }

    void topicsDeleted(SortedSet<String> topics) {
        deletions.add(topics);
        deleteTopics();
    }

    void end() {
        ended = true;
        loading.stop();
        load.abandon();
        deletions.clear();
        host.end();
    }

    private void advance() {
        if (load.state() == LoadState.FAILED) {
            begin();
        }
        switch (load.advance()) {
            case READING -> loading.startIn(load.delayNanos());
            case LOADED -> {
                loadNanos = env.clock().nanoTime() - loadStartNanos;
                noteLoaded(leader.log());
                host.loaded();
                deleteTopics();
            }
            case FAILED -> {
                host.end();
                if (!ended) {
                    loading.startIn(RELOAD_NANOS);
                }
            }
        }
    }

    private void noteLoaded(PartitionLog loaded) {
        if (loaded.logEndOffset() > 0) {
            env.probes().report(LOG, new CoordinatorEvent.CoordinatorLoaded(loaded.partition(),
                    load.replayedEndOffset(), loaded.extent()));
        }
    }

    private void deleteTopics() {
        if (!deletions.isEmpty() && host.state() == StateMachineStatus.ACTIVE) {
            deletions.forEach(topics -> machine.topicsDeleted(topics, metadata::get, env.clock().nanoTime()));
            deletions.clear();
            host.deadlineChanged();
        }
    }

    /**
     * Confirms that this broker is still the leader before returning an error that is fatal to the client. A deposed
     * coordinator could return such an error by mistake, because it may not know a producer's latest epoch or which
     * member now holds a group instance id.
     */
    private final class CheckedReply<A> implements Reply<A> {
        private final Reply<A> reply;

        private CheckedReply(Reply<A> reply) {
            this.reply = reply;
        }

        @Override
        public void respond(A response) {
            reply.respond(response);
        }

        @Override
        public void reject(Rejection rejection) {
            switch (rejection.error()) {
                case PRODUCER_FENCED, INVALID_PRODUCER_ID_MAPPING, INVALID_TXN_STATE, FENCED_INSTANCE_ID,
                        UNRELEASED_INSTANCE_ID ->
                        afterLeadershipCheck(reply, () -> reply.reject(rejection));
                default -> reply.reject(rejection);
            }
        }

        @Override
        public void whenAbandoned(Runnable action) {
            reply.whenAbandoned(action);
        }

        @Override
        public @Nullable Requester requester() {
            return reply.requester();
        }
    }

    /** Loads the next part of the log. After a failover, many partitions load at once, so they share the budget. */
    private void loadStep() {
        if (scans.isSpent()) {
            loading.startIn(scans.pauseNanos());
            return;
        }
        long before = replayedRecords;
        advance();
        scans.spend(Decision.WORK_PER_RECORD * (replayedRecords - before));
    }

    /** Applies records to the state machine while the log is being loaded. */
    private final class Replay implements LogLoad.Target<T> {
        @Override
        public void replay(T record, long offset) {
            host.replay(record, offset);
            replayedRecords++;
        }

        @Override
        public void transactionEnded(long producerId, boolean isCommitted) {
            machine.transactionEnded(producerId, isCommitted);
        }
    }
}

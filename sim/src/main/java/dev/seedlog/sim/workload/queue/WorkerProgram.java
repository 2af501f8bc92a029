package dev.seedlog.sim.workload.queue;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.share.AcquiredRecord;
import dev.seedlog.client.share.AssignedPartition;
import dev.seedlog.client.share.ClientAcknowledgeType;
import dev.seedlog.client.share.ClientShareRequest;
import dev.seedlog.client.share.ShareConsumer;
import dev.seedlog.client.share.ShareListener;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.Subject;
import dev.seedlog.histories.HistoryExcuse;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.workload.client.ClientShard;
import dev.seedlog.sim.workload.client.KillableProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.MemberActivity;
import dev.seedlog.sim.workload.history.ProtocolExcuse;
import dev.seedlog.sim.workload.history.RecordBytes;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated share group member that processes records. From time to time it leaves the group or crashes while holding
 * acquisition locks, and then rejoins.
 */
public final class WorkerProgram implements KillableProgram {

    private final Workload workload;
    private final WorkerPlan plan;
    private final ShareRecorder recording;

    public WorkerProgram(Workload workload, WorkerPlan plan) {
        this.workload = workload;
        this.plan = plan;
        this.recording = new ShareRecorder(workload.recorder(), plan.settings());
    }

    @Override
    public void died() {
        recording.end();
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        return new Shard(env, control);
    }

    /** A record that the worker has not finished. */
    private record Job(AcquiredRecord record, long value) {
    }

    /** The client's event loop logic. Starts a new consumer after the current consumer leaves or crashes. */
    private final class Shard extends ClientShard implements ShareListener {

        private static final long LOOK_NANOS = 500_000_000;
        /** A pause in fetching, during which the consumer sends its acknowledgements. */
        private static final long PAUSE_NANOS = 1_000_000;
        private static final int FINAL_MAX_RECORDS = 500;
        /** The share of its records that a worker keeps for another round. */
        private static final int UNFINISHED_PERCENT = 20;

        private final WorkerBehavior habits;
        private final Timer look;
        private final Timer round;
        private final Timer resume;
        private final List<Job> jobs = new ArrayList<>();
        /** Whether acknowledgements always get their own request, as with commitSync() in Kafka's client. */
        private final boolean isSynchronous;
        private @Nullable ShareConsumer consumer;
        private long deathNanos;
        private boolean isClosing;
        /** Whether a request of the current consumer got no response, and may therefore still reach the broker. */
        private boolean hasUnansweredRequest;

        private Shard(ShardEnv env, NodeControl control) {
            super(workload, plan.client(), env, control);
            habits = new WorkerBehavior(workload, plan, env.random().fork("worker"));
            isSynchronous = env.random().fork("synchronous commits").nextInt(2) == 0;
            look = env.timers().create("join, leave or crash", this::look);
            round = env.timers().create("acknowledge", this::work);
            resume = env.timers().create("resume fetching",
                    () -> requireNonNull(consumer).setMaxRecords(plan.settings().maxRecords()));
        }

        @Override
        protected void begin() {
            look();
        }

        @Override
        protected void end() {
            look.stop();
            abandon();
        }

        private void look() {
            look.startIn(habits.around(LOOK_NANOS));
            boolean isDue = env().clock().nanoTime() >= deathNanos;
            if (consumer == null) {
                if (workload.topicsCreated() && !workload.isPaused(plan.groupId())) {
                    join();
                }
            } else if (isClosing) {
                if (isDue) {
                    crash();
                }
            } else if (workload.ending()) {
                consumer.setMaxRecords(FINAL_MAX_RECORDS);
            } else if (isDue && habits.random().nextInt(2) == 0) {
                if (!jobs.isEmpty()) {
                    recorder().counts().count(MemberActivity.CRASHED_WITH_LOCKS);
                }
                crash();
            } else if (isDue || workload.isPaused(plan.groupId())) {
                isClosing = true;
                deathNanos = env().clock().nanoTime() + plan.client().requestTimeoutNanos();
                consumer.close();
            }
        }

        private void join() {
            consumer = new ShareConsumer(env(), cluster(), plan.settings(), new RecordReader(workload.codecs()), this);
            isClosing = false;
            hasUnansweredRequest = false;
            deathNanos = plan.meanLifeNanos() == 0 ? Long.MAX_VALUE
                    : env().clock().nanoTime() + habits.around(plan.meanLifeNanos());
            consumer.subscribe(plan.topics());
        }

        private void crash() {
            abandon();
            connect();
        }

        private void abandon() {
            if (consumer != null) {
                consumer.abandon();
                consumer = null;
            }
            round.stop();
            resume.stop();
            jobs.clear();
            recording.end();
        }

        private void work() {
            if (isSynchronous && !workload.ending()) {
                requireNonNull(consumer).setMaxRecords(0);
                resume.startIn(PAUSE_NANOS);
            }
            jobs.removeIf(job -> {
                if (!workload.ending() && habits.random().nextInt(100) < UNFINISHED_PERCENT) {
                    return false;
                }
                ClientAcknowledgeType type = ClientAcknowledgeType.valueOf(habits.decide(job.value).name());
                return !job.record.acknowledge(type) || type != ClientAcknowledgeType.RENEW;
            });
            scheduleRound();
        }

        private void scheduleRound() {
            if (!jobs.isEmpty() && !round.armed()) {
                round.startIn(habits.nextRoundNanos());
            }
        }

        @Override
        public void onSent(ClientShareRequest request) {
            recording.sent(requireNonNull(consumer).memberId(), request);
        }

        @Override
        public void onAcknowledged(ClientShareRequest request, AssignedPartition partition, ErrorCode error) {
            recording.acknowledged(request, partition, error);
            // A reload forgets acquisitions. As in Kafka, offsets beyond the in-flight records get INVALID_REQUEST.
            boolean isForgotten = recorder().excuses(HistoryExcuse.SHARE_RELOAD,
                    error == ErrorCode.INVALID_REQUEST && recording.mayBeReloaded(request, partition));
            if (!isForgotten && error != ErrorCode.INVALID_RECORD_STATE) {
                check(error, "an acknowledgement");
            }
        }

        @Override
        public void onRecord(AcquiredRecord acquired, RecordReader record) {
            recording.received(acquired.partition(), acquired.deliveryCount(), record);
            jobs.add(new Job(acquired, RecordBytes.decode(record)));
            scheduleRound();
        }

        @Override
        public void onCompleted(ClientShareRequest request, ErrorCode error) {
            recording.completed(request, error);
            hasUnansweredRequest |= error == ErrorCode.REQUEST_TIMED_OUT || error == ErrorCode.NETWORK_EXCEPTION;
            check(error, "a request");
        }

        @Override
        public void onError(AssignedPartition partition, ErrorCode error) {
            check(error, "a fetch of " + partition.name());
        }

        /** Only a delayed request explains a wrong session epoch, although the error is retriable. */
        private void check(ErrorCode error, String what) {
            if (recorder().excuses(ProtocolExcuse.LOST_SHARE_STATE,
                    error == ErrorCode.UNKNOWN_SERVER_ERROR && recorder().isBeyondBudget())) {
                return;
            }
            boolean isWrongEpoch = error == ErrorCode.INVALID_SHARE_SESSION_EPOCH
                    && !recorder().excuses(ProtocolExcuse.LATE_SHARE_REQUEST, hasUnansweredRequest);
            if (isWrongEpoch || !workload.errors().isAllowed(error)) {
                rejected(what, error);
            }
        }

        private void rejected(String what, ErrorCode error) {
            recorder().broken("group-rejected", Scope.of(Subject.group(plan.groupId())),
                    what + " of " + plan.id() + " is rejected with " + error);
        }

        @Override
        public void onCorrupt(AssignedPartition partition, long offset, String what) {
            recording.corrupt(partition, offset, what);
        }

        @Override
        public void onStopped(ErrorCode why) {
            if (why != ErrorCode.NONE && !recorder().isGroupFull(plan.groupId(), why)) {
                rejected("the membership", why);
            }
            // The connections are in use during this event loop iteration.
            isClosing = true;
            deathNanos = Long.MIN_VALUE;
        }
    }
}

package dev.seedlog.controller.partition;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.machine.ReplicatedStateMachine;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionCondition;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects leaders for partitions whose ISR and ELR members all had unclean shutdowns or lost records (KIP-966).
 *
 * <p>Kafka elects the last known leader as soon as its broker is back. Suppose that brokers 1 and 2 lose power, and
 * that intact broker 3 is fenced before them. Broker 1 then leads without its unflushed records, and broker 3
 * truncates them. Instead, this class waits until all replicas have reported their log ends, and elects broker 3.
 *
 * <p>The wait starts when the last known leader becomes available, and ends after
 * {@code seedlog.log.comparison.timeout.ms} at the latest. It starts again on a new controller.
 *
 * <p>Invariant: the winner has every committed record that the last known leader has. The rule is modeled in
 * {@code specs/tla/PowerFailures.tla}.
 */
public final class LastKnownLeaderElections {

    private static final Logger LOG = LoggerFactory.getLogger(LastKnownLeaderElections.class);
    private static final long CHECK_INTERVAL_NANOS = Nanos.ofMillis(100);
    private static final long NEVER = ReplicatedStateMachine.NEVER;

    private final ControllerState controller;
    private final RepeatedEvents waits = new RepeatedEvents(LOG::warn);
    /** When each partition's wait ends; {@link #NEVER} while its last known leader is unavailable. */
    private final Map<TopicPartitionId, Long> deadlinesNanos = new LinkedHashMap<>();
    /** Whether a wait is in progress, or a metadata change may have started one. */
    private boolean isCheckNeeded;
    private long nextCheckNanos;

    public LastKnownLeaderElections(ControllerState controller) {
        this.controller = controller;
    }

    /** Finds the waiting partitions when the controller becomes active. */
    public void activate(long nowNanos) {
        deadlinesNanos.clear();
        controller.partitions().in(PartitionCondition.HAS_ELR)
                .forEach(each -> track(each.topic().id(), each.number(), each.partition()));
        isCheckNeeded = !deadlinesNanos.isEmpty();
        nextCheckNanos = nowNanos;
    }

    /** Called after the active controller has applied a record. */
    public void onApplied(MetadataRecord record) {
        if (record.value() instanceof PartitionChangeRecord change) {
            track(change.topicId(), change.partitionId(),
                    controller.image().topics().partition(change.topicId(), change.partitionId()));
        }
        isCheckNeeded = !deadlinesNanos.isEmpty();
    }

    private void track(Uuid topicId, int number, @Nullable PartitionImage partition) {
        var id = new TopicPartitionId(topicId, number);
        // When acting like a Kafka controller, wait for the ELR even if its members are incomplete.
        if (partition != null && partition.reliesOnLastKnownLeader()
                && (partition.elr().isEmpty() || controller.supported().hasExtensions())) {
            deadlinesNanos.putIfAbsent(id, NEVER);
        } else {
            deadlinesNanos.remove(id);
        }
    }

    /** When {@link #elect} must be called next. The time may be in the past. */
    public long nextDeadlineNanos() {
        return isCheckNeeded ? nextCheckNanos : NEVER;
    }

    /** Returns the elections for at most {@code limit} partitions whose wait is over. */
    public List<MetadataRecord> elect(int limit, long nowNanos) {
        MetadataImage image = controller.image();
        var changes = new LeadershipChanges(controller);
        var recovery = new UncleanRecovery(image.cluster(), controller.sessions(), nowNanos);
        long newDeadlineNanos = nowNanos + controller.settings().intervals().logComparisonNanos();
        List<MetadataRecord> elections = new ArrayList<>();
        isCheckNeeded = false;
        deadlinesNanos.keySet().removeIf(id -> image.topics().topic(id.topicId()) == null);
        for (Map.Entry<TopicPartitionId, Long> wait : deadlinesNanos.entrySet()) {
            TopicPartitionId id = wait.getKey();
            TopicImage topic = requireNonNull(image.topics().topic(id.topicId()));
            PartitionImage partition = requireNonNull(topic.partition(id.partitionId()));
            if (!changes.isLastKnownLeaderReady(partition)) {
                wait.setValue(NEVER);
                continue;
            }
            isCheckNeeded = true;
            if (wait.getValue() == NEVER) {
                wait.setValue(newDeadlineNanos);
                waits.add(nowNanos, "A partition's ISR and ELR members all had unclean shutdowns or lost records",
                        ": " + topic.name() + "-" + id.partitionId() + ". Electing the longest log that is reported"
                                + " within seedlog.log.comparison.timeout.ms");
            }
            boolean isTimedOut = nowNanos >= wait.getValue();
            if (elections.size() < limit && (isTimedOut || recovery.haveAllReported(id, partition))) {
                // Until the timeout, wait for the best replica even if its broker is still fenced.
                int winner = recovery.lastKnownLeaderOrBetter(id, partition,
                        isTimedOut ? changes.inOnlineDirectory(partition, image.cluster()::isActive) : any -> true);
                Optional.ofNullable(changes.recover(topic, id.partitionId(), winner)).ifPresent(elections::add);
            }
        }
        nextCheckNanos = nowNanos + CHECK_INTERVAL_NANOS;
        return elections;
    }
}

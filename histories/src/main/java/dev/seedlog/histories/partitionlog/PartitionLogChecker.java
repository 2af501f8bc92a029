package dev.seedlog.histories.partitionlog;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.HistoryExcuse;
import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.KeyProfile;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ProducerProfile;
import dev.seedlog.histories.UncheckableHistoryException;
import dev.seedlog.histories.Violations;
import dev.seedlog.histories.partitionlog.Sent.Outcome;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks a history's sends and polls for each {@link Anomaly} that the partition and producer settings (profiles)
 * forbid. Processes entries one at a time without storing them, in O(n log n) time.
 *
 * <p>The checker does not need to search for a valid order, because the offsets reveal it. Every value is unique, so
 * each acknowledged send or poll establishes a {@link Fact}: this value is at this offset. An anomaly is a
 * contradiction between facts:
 *
 * <pre>
 * the send of a is acknowledged at 4, and a poll finds b at 4       inconsistent-offsets
 * polls find a at 4 and at 9                                        duplicate
 * the send of a is acknowledged at 4, and the final reads lack a    lost-write
 * the send of a has failed for certain, and a poll finds a          G1a
 * </pre>
 *
 * <p>A send with an unknown outcome establishes no fact, so its value may or may not appear.
 *
 * <p>A run that exceeds the fault budget (the faults that the cluster must tolerate) may lose acknowledged records. In
 * that case each response is checked in isolation, and only the final reads are checked as a log.
 *
 * <p>The order of the entries serves as the clock. The recorder writes an invocation before the request is sent and a
 * completion after the response arrives. If one operation completes before another starts in the history, the same was
 * true in real time.
 */
public final class PartitionLogChecker implements OpSink {

    /** Added to a process to get its session, if the operation has no producer number. */
    private static final long PROCESS_SESSION = 1L << 32;
    /** Without a profile, all guarantees apply, as in Jepsen. */
    private static final ProducerProfile STRICT = new ProducerProfile(0, ProducerProfile.ACKS_ALL, true, true);

    private final Violations violations = new Violations();
    private final Map<Integer, KeyLog> logs = new TreeMap<>();
    private final Map<Long, ProducerProfile> producers = new HashMap<>();
    /** The invocations of the pending operations, by process. */
    private final Map<Integer, Op> open = new HashMap<>();
    private final Map<Integer, PollCheck> consumers = new HashMap<>();
    private int sends;
    private boolean beyondBudget;

    @Override
    public void accept(Op op) {
        if (op.isNemesis()) {
            nemesis(op);
        } else if (op.type() == OpType.INVOKE) {
            open.put(op.process(), op);
            invoke(op);
        } else {
            complete(op, open.containsKey(op.process()) ? open.remove(op.process()) : op);
        }
    }

    /** Ends the history and returns the violations. */
    public Violations summary() {
        logs.values().forEach(log -> new LogVerdict(log).evaluate());
        return violations;
    }

    /** The records of a partition, after {@link #summary}. */
    public KnownRecords records(int key) {
        return new KnownRecords(log(key));
    }

    /** Marks a partition that a share group reads. Without final polls, its records need not be polled. */
    public void markShared(int key) {
        log(key).isShared = true;
    }

    private KeyLog log(int key) {
        return logs.computeIfAbsent(key, unseen -> new KeyLog(unseen, beyondBudget, violations));
    }

    private void nemesis(Op op) {
        if (op.value() instanceof KeyProfile profile) {
            log(profile.key()).profile = profile;
        } else if (op.value() instanceof ProducerProfile profile) {
            producers.put((long) profile.producer(), profile);
        } else if (op.value() instanceof OpValue.Bounds range && op.f().equals(F.DISCARD_RECORDS)) {
            log(range.key()).discards.add(new KeyLog.Discard(range.start(), range.end(), op.index()));
        } else if (op.value() instanceof OpValue.Bounds observed && op.f().equals(F.HIGHEST_LOG_START)) {
            log(observed.key()).highestObservedStart = observed.start();
            log(observed.key()).tombstonesExpiredBelow = op.extras().number(Extras.EXPIRED_BELOW, Long.MAX_VALUE);
        } else if (op.f().equals(F.BEYOND_BUDGET)) {
            beyondBudget = true;
            for (KeyLog log : logs.values()) {
                new LogVerdict(log).checkKnown();
                log.mayLoseRecords = true;
                log.mayLoseRecordsFrom = Math.min(log.mayLoseRecordsFrom, op.index());
                log.facts.clear();
                log.gaps.clear();
            }
        }
    }

    private void invoke(Op op) {
        if (op.value() instanceof OpValue.Mops mops) {
            Iterator<?> recordKeys = (op.extras().get(Extras.RECORD_KEYS) instanceof List<?> list ? list : List.of())
                    .iterator();
            for (Mop mop : mops.steps()) {
                if (mop instanceof Mop.Send send) {
                    send(op, send).recordKey = recordKeys.hasNext() && recordKeys.next() instanceof Long key ? key
                            : null;
                }
            }
        } else if (op.value() instanceof OpValue.Bounds bounds && op.f().equals(F.DELETE_RECORDS)) {
            log(bounds.key()).deleting(bounds.start(), op.index());
        }
    }

    private Sent send(Op invoked, Mop.Send send) {
        KeyLog log = log(send.key());
        Sent sent = log.value(send.value());
        if (sent.invokedAt >= 0) {
            throw new UncheckableHistoryException(invoked.index(), "the value " + sent.value + " is sent a second time "
                    + "to its partition, so reads of it are ambiguous");
        }
        sent.invokedAt = invoked.index();
        sent.session = invoked.extras().number(Extras.PRODUCER, PROCESS_SESSION + invoked.process());
        sent.producer = producers.getOrDefault(sent.session, STRICT);
        sent.isTombstone = invoked.extras().flag(Extras.TOMBSTONES);
        sent.number = sends++;
        sent.behind = log.facts.isEmpty() ? null : log.facts.lastEntry().getValue();
        return sent;
    }

    private void complete(Op op, Op invoked) {
        PollCheck consumer = consumers.computeIfAbsent(op.process(), unseen -> new PollCheck(this::log));
        if (op.f().equals(F.ASSIGN) || op.f().equals(F.SUBSCRIBE)) {
            consumer.assigned(op);
        } else if (op.f().equals(F.LIST_OFFSETS)) {
            listed(op, invoked.index());
        } else if ((op.value() instanceof OpValue.Mops ? op : invoked).value() instanceof OpValue.Mops mops) {
            // A completion without a value is about all steps.
            for (Mop mop : mops.steps()) {
                if (mop instanceof Mop.Send send) {
                    sent(op, invoked, send);
                } else if (mop instanceof Mop.Poll poll && poll.response() != null) {
                    consumer.polled(op, invoked.index(), poll.response());
                }
            }
        }
        if (op.type() == OpType.INFO) {
            consumers.remove(op.process());
        } else if (op.type() == OpType.FAIL && op.f().equals(F.POLL)
                && Extras.OFFSET_OUT_OF_RANGE.equals(op.extras().get(Extras.ERROR))) {
            consumer.outOfRange(op);
        }
    }

    private void sent(Op op, Op invoked, Mop.Send send) {
        KeyLog log = log(send.key());
        Sent sent = log.value(send.value()).invokedAt < 0 ? send(invoked, send) : log.value(send.value());
        sent.endedAt = op.index();
        sent.commitFrom = op.extras().number(Extras.COMMIT_FROM, -1);
        sent.once |= op.extras().number(Extras.ATTEMPTS, op.type() == OpType.INFO ? 2 : 1) <= 1;
        sent.outcome = switch (op.type()) {
            case OK -> Outcome.ACKNOWLEDGED;
            case FAIL -> op.extras().flag(Extras.ABORTED) ? Outcome.ABORTED : Outcome.REJECTED;
            default -> Outcome.UNKNOWN;
        };
        if (sent.outcome == Outcome.ABORTED) {
            log.firstAbortAt = Math.min(log.firstAbortAt, op.index());
        }
        int acks = sent.producer.acks();
        boolean isAckedByOnlyReplica = acks == 1 && log.profile.replicas() == 1;
        boolean isDurable = op.type() == OpType.OK && (acks == ProducerProfile.ACKS_ALL || isAckedByOnlyReplica);
        if (op.type() == OpType.OK && !isDurable) {
            violations.situations().excuseRecords(HistoryExcuse.WEAK_ACKS, 1);
        }
        sent.unplaced = isDurable && send.offset() < 0;
        if (isDurable && send.offset() >= 0) {
            log.learn(send.offset(), sent, false, false, op.index());
            if (!log.profile.transactional()) {
                log.readable(send.offset() + 1, op.index());
            }
        }
    }

    private void listed(Op op, long invokedAt) {
        if (op.type() == OpType.OK && op.value() instanceof OpValue.Bounds bounds && bounds.start() >= 0) {
            KeyLog log = log(bounds.key());
            log.highestListedStart = Math.max(log.highestListedStart, bounds.start());
            log.startListedFrom = Math.max(log.startListedFrom, invokedAt);
        }
        if (op.type() == OpType.OK && op.value() instanceof OpValue.Bounds bounds && bounds.end() >= 0) {
            KeyLog log = log(bounds.key());
            Map.Entry<Long, Long> reached = log.readableEnds.lowerEntry(invokedAt);
            log.reachedIf(HistorySituation.END_LISTED,
                    log.profile.replicas() <= 1 && !beyondBudget && reached.getValue() > 0);
            // With several replicas, a former leader that is partitioned from the cluster may return an earlier offset.
            if (bounds.end() < reached.getValue() && !beyondBudget
                    && !violations.excuses(HistoryExcuse.STALE_END_OFFSET, log.profile.replicas() > 1)) {
                log.report(Anomaly.NONMONOTONIC_LATEST, "the returned end offset is " + bounds.end()
                        + ", but the log had reached offset " + reached.getValue(), reached.getKey(), invokedAt,
                        op.index());
            }
            log.readable(bounds.end(), op.index());
            log.durability.endListed(bounds.end());
        }
    }
}

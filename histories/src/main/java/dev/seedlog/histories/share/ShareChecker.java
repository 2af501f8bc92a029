package dev.seedlog.histories.share;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.HistoryExcuse;
import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.OffsetRange;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ShareValue;
import dev.seedlog.histories.UncheckableHistoryException;
import dev.seedlog.histories.Violations;
import dev.seedlog.histories.partitionlog.KnownRecords;
import dev.seedlog.histories.share.SharePartitionHistory.LostFetch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks the share group operations (KIP-932) in a history for each {@link ShareAnomaly}.
 *
 * <p>Clients can observe little of a share partition's state. Locks expire without notice, a fetch increments delivery
 * counts even if its response is lost, and a new leader forgets all locks. Each operation is therefore modeled as a
 * {@link Call}, the interval in which it may have taken effect, and an anomaly is reported only if no ordering of those
 * effects explains the history. For example, two deliveries of a record within one lock duration are an anomaly only if
 * all of the following hold:
 * <ul>
 * <li>the first member did not send a release before the second response;
 * <li>a later response shows that the first member's session was still open;
 * <li>no state reload or offset reset could have occurred between the deliveries.
 * </ul>
 *
 * <p>Later entries can explain earlier entries, so the checks run at the end of the history. Operations that occur
 * after the run has exceeded the fault budget (the faults that the cluster must tolerate) are ignored.
 */
public final class ShareChecker implements OpSink {

    private final Violations violations = new Violations();
    private final Map<String, Group> groups = new TreeMap<>();
    private final Map<Integer, Op> open = new TreeMap<>();
    private final Map<List<Object>, Call.Session> sessions = new HashMap<>();
    private final Map<Integer, List<Reload>> reloads = new HashMap<>();
    /** The times of the entries that this checker got, by index. */
    private final TreeMap<Long, Long> times = new TreeMap<>();
    /** The first of these entries at each time. */
    private final TreeMap<Long, Long> indexes = new TreeMap<>();
    private final List<String> undrained = new ArrayList<>();
    private final ClockDrift drift = new ClockDrift();
    /** The {@link Extras#ACQUIRED} ranges of the lost fetches, by the index of the invocation. */
    private final Map<Long, List<?>> acquisitions = new HashMap<>();
    private long firstFaultAt = Call.NEVER;
    private boolean beyondBudget;

    /** The partitions of a group, and the operations that concern all of them. */
    private record Group(Map<Integer, SharePartitionHistory> partitions, List<Call> lostFetches,
            List<Deletion> deletions) {
    }

    /** The deletion of a group, and the entry that completes it. */
    private record Deletion(Call call, Op completion) {
    }

    /** A period in which a partition may be reloaded for a group, or for all groups if {@code group} is null. */
    private record Reload(Call call, @Nullable Object group) {
    }

    @Override
    public void accept(Op op) {
        if (op.f().equals(F.SHARE_ACQUIRED) && op.extras().get(Extras.ACQUIRED) instanceof List<?> ranges) {
            acquisitions.put(op.extras().number(Extras.FETCH, -1), ranges);
        }
        if (beyondBudget) {
            return;
        }
        times.put(op.index(), op.timeNanos());
        indexes.putIfAbsent(op.timeNanos(), op.index());
        if (op.isNemesis()) {
            nemesis(op);
        } else if (op.type() == OpType.INVOKE) {
            violations.reachedIf(HistorySituation.ACK_AFTER_TAKEOVER,
                    op.value() instanceof ShareValue.Acks sent && isAcquiredByAnotherMember(sent));
            open.put(op.process(), op);
        } else {
            Op invoked = open.remove(op.process());
            if (invoked != null && op.type() != OpType.FAIL) {
                complete(invoked, op);
            }
        }
    }

    private void nemesis(Op op) {
        drift.onNemesis(op);
        if (op.value() instanceof ShareValue.Profile profile) {
            if (group(profile.group()).partitions.putIfAbsent(profile.key(),
                    new SharePartitionHistory(profile)) != null) {
                throw new UncheckableHistoryException(op.index(), "group " + profile.group() + " has used key "
                        + profile.key() + " before this :share-profile, so its settings are ambiguous");
            }
        } else if (op.f().equals(F.BEYOND_BUDGET)) {
            beyondBudget = true;
        } else if (!op.f().isKnown()) {
            firstFaultAt = Math.min(firstFaultAt, op.index());
        }
    }

    private Group group(String name) {
        return groups.computeIfAbsent(name, unseen -> new Group(new TreeMap<>(), new ArrayList<>(), new ArrayList<>()));
    }

    private SharePartitionHistory partition(String group, int key) {
        return group(group).partitions.computeIfAbsent(key,
                unseen -> new SharePartitionHistory(ShareValue.Profile.defaults(group, key)));
    }

    /** Adds an operation that did not fail. */
    private void complete(Op invoked, Op op) {
        OpValue value = op.type() == OpType.OK ? op.value() : invoked.value();
        if (value instanceof ShareValue.Deliveries fetched && op.type() == OpType.OK) {
            fetched(fetched, call(invoked, op, fetched.member()), number(invoked, op, Extras.MAX_RECORDS));
        } else if (value instanceof ShareValue.Acks sent) {
            Call call = call(invoked, op, sent.member());
            sent.acks().forEach(ack -> partition(sent.group(), sent.key()).add(ack.offset()).acks()
                    .add(new SharePartitionHistory.Acked(call, ack.type())));
        } else if (value instanceof ShareValue.Progress progress && op.type() == OpType.OK) {
            partition(progress.group(), progress.key()).starts
                    .add(new SharePartitionHistory.Start(call(invoked, op, ""),
                            progress.start(), progress.lag(), op.extras().flag(Extras.FINAL)));
        } else if (value instanceof OpValue.Offsets reset) {
            List<Long> offsets = reset.offsets();
            for (int i = 0; i < reset.keys().size(); i++) {
                addReset(partition(reset.group(), reset.keys().get(i).intValue()), call(invoked, op, ""),
                        offsets == null ? -1 : offsets.get(i), op);
            }
        } else if (value instanceof OpValue.Bounds reloaded) {
            reloads.computeIfAbsent(reloaded.key(), unseen -> new ArrayList<>())
                    .add(new Reload(call(invoked, op, ""), invoked.extras().get(Extras.GROUP)));
        } else if (value instanceof OpValue.Membership asked) {
            withoutResult(asked, op, call(invoked, op, asked.member()));
        }
    }

    private static void addReset(SharePartitionHistory partition, Call call, long offset, Op completion) {
        if (completion.extras().get(Extras.SETTLED_AT) instanceof Map<?, ?> settled
                && settled.get((long) partition.profile.key()) instanceof Long index) {
            if (index >= 0) {
                partition.resets.add(new SharePartitionHistory.Reset(call.endingAt(index), offset, false));
            }
        } else {
            partition.resets.add(new SharePartitionHistory.Reset(call, offset, call.isOk()));
        }
    }

    /** The offsets of a partition that a lost fetch has acquired; null if they are unknown. */
    private @Nullable List<OffsetRange> acquiredBy(Call fetch, long key) {
        List<?> ranges = acquisitions.get(fetch.from());
        return ranges == null ? null
                : ranges.stream().filter(List.class::isInstance).map(range -> (List<?>) range)
                        .filter(range -> range.size() == 3 && Objects.equals(range.get(0), key))
                        .map(range -> OffsetRange.of(range.subList(1, 3))).toList();
    }

    private void withoutResult(OpValue.Membership asked, Op op, Call call) {
        List<Long> keys = asked.keys();
        if (op.f().equals(F.DELETE_GROUP)) {
            group(asked.group()).deletions.add(new Deletion(call, op));
        } else if (!call.isOk() && keys == null) {
            group(asked.group()).lostFetches.add(call);
        } else if (!call.isOk() && keys != null) {
            keys.forEach(key -> partition(asked.group(), key.intValue()).lostFetches
                    .add(new LostFetch(call, null)));
        }
    }

    private void fetched(ShareValue.Deliveries fetched, Call call, long maxRecords) {
        violations.reachedIf(HistorySituation.RECORD_LIMIT_REACHED,
                maxRecords > 0 && fetched.records().size() >= maxRecords);
        if (maxRecords >= 0 && fetched.records().size() > maxRecords) {
            violations.add(ShareAnomaly.TOO_MANY_RECORDS, HistoryViolation.NO_KEY,
                    "group " + fetched.group() + ": a fetch of "
                            + maxRecords + " records acquired " + fetched.records().size(),
                    call.to());
        }
        fetched.records().forEach(record -> partition(fetched.group(), record.key()).add(record.offset()).deliveries()
                .add(new SharePartitionHistory.Delivered(call, record.value(), record.count())));
    }

    private Call call(Op invoked, Op op, String member) {
        long earlyMs = number(invoked, op, Extras.EARLY_MS);
        long fromNanos = invoked.timeNanos() - TimeUnit.MILLISECONDS.toNanos(Math.max(0, earlyMs));
        Map.Entry<Long, Long> before = indexes.lowerEntry(fromNanos);
        long from = invoked.index();
        if (earlyMs > 0) {
            from = before == null ? -1 : before.getValue();
        }
        long broker = number(invoked, op, Extras.BROKER);
        long sessionNumber = number(invoked, op, Extras.SESSION);
        Call.Session session = sessionNumber < 0 ? null
                : sessions.computeIfAbsent(List.of(member, broker, sessionNumber), unseen -> new Call.Session());
        boolean isOk = op.type() == OpType.OK;
        if (session != null && isOk) {
            session.aliveAt = Math.max(session.aliveAt, from);
        }
        return new Call(from, isOk ? op.index() : Call.NEVER, fromNanos, op.timeNanos(), member, broker, session);
    }

    /** An extra of either entry of an operation, or -1. */
    private static long number(Op invoked, Op op, String name) {
        return op.extras().number(name, invoked.extras().number(name, -1));
    }

    /**
     * Ends the history and returns the violations.
     *
     * @param logs the records of each partition, by key
     */
    public Violations summary(IntFunction<KnownRecords> logs) {
        open.values().forEach(invoked -> complete(invoked, invoked));
        groups.forEach((name, group) -> {
            boolean isDrained = true;
            for (SharePartitionHistory partition : group.partitions.values()) {
                group.lostFetches.forEach(call -> partition.lostFetches.add(new LostFetch(call, null)));
                partition.lostFetches.replaceAll(lost -> new LostFetch(lost.call(),
                        acquiredBy(lost.call(), partition.profile.key())));
                group.deletions.forEach(deletion -> addReset(partition, deletion.call, -1, deletion.completion));
                partition.resets.sort(Comparator.comparingLong(reset -> reset.call().to()));
                violations.excuses(HistoryExcuse.SHARE_UNKNOWN_RESET,
                        partition.resets.stream().anyMatch(reset -> !reset.isAcknowledged()));
                isDrained &= check(new Evidence(partition, logs.apply(partition.profile.key()),
                        reloadsOf(partition.profile), times, drift, violations));
            }
            if (!isDrained && !beyondBudget) {
                undrained.add(name);
            }
        });
        return violations;
    }

    /**
     * The groups with a partition whose end {@link #summary} could not check, because the final :share-offsets is
     * missing.
     */
    public List<String> undrained() {
        return List.copyOf(undrained);
    }

    private Reloads reloadsOf(ShareValue.Profile profile) {
        Reloads windows = new Reloads();
        reloads.getOrDefault(profile.key(), List.of()).stream()
                .filter(reload -> reload.group == null || reload.group.equals(profile.group()))
                .forEach(reload -> windows.add(reload.call.from(), reload.call.to()));
        if (!profile.reloadsRecorded() && firstFaultAt != Call.NEVER) {
            windows.add(firstFaultAt, Call.NEVER);
        }
        return windows;
    }

    private static boolean check(Evidence evidence) {
        new ContentCheck(evidence).check();
        evidence.partition().records.forEach((offset, life) -> new DeliveryCheck(evidence, offset, life).check());
        return new ProgressCheck(evidence).check();
    }

    private boolean isAcquiredByAnotherMember(ShareValue.Acks sent) {
        Group group = groups.get(sent.group());
        SharePartitionHistory partition = group == null ? null : group.partitions.get(sent.key());
        return partition != null && sent.acks().stream().map(ack -> partition.at(ack.offset()).deliveries())
                .anyMatch(all -> !all.isEmpty() && !all.getLast().call().member().equals(sent.member()));
    }
}

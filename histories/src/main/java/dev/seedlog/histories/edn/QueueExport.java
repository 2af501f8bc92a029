package dev.seedlog.histories.edn;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.KeyProfile;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ShareValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts one share group's history to a queue history for Jepsen's total-queue checker. Each sent record becomes an
 * :enqueue, each delivery becomes a :dequeue, and the final fetches become a single :drain. Record values are unique
 * only within a partition, so queue elements are given new numbers. Each operation gets its own process.
 *
 * <p>An :enqueue completes as :info if the group is not required to deliver the record, because the record may have
 * been deleted or may be below the start offset.
 */
final class QueueExport {

    private static final String RECORD = "record";

    private final String group;
    private final OpSink out;
    /** The offset from which the group must deliver all records, by partition. */
    private final Map<Integer, Long> starts = new HashMap<>();
    private final Map<Integer, ShareValue.Profile> profiles = new HashMap<>();
    private final Set<Integer> incomplete = new HashSet<>();
    private final Map<List<Long>, Long> elements = new HashMap<>();
    private final Map<Integer, Op> open = new HashMap<>();
    /** The processes of the open enqueues, by element. */
    private final Map<Long, Integer> enqueuing = new HashMap<>();
    private final List<Long> drained = new ArrayList<>();
    private boolean hasDrain;
    private boolean mayLoseAll;
    private int processes;

    private QueueExport(String group, OpSink out) {
        this.group = group;
        this.out = out;
    }

    /** Whether the export reads an entry. */
    static boolean needs(Op op) {
        return op.value() instanceof KeyProfile || op.value() instanceof ShareValue
                || Set.of(F.SEND, F.TXN, F.DELETE_RECORDS, F.SHARE_RESET, F.DELETE_GROUP, F.BEYOND_BUDGET)
                        .contains(op.f());
    }

    /** Writes the queue of a group, from the entries that it {@link #needs}. */
    static void write(String group, List<Op> history, OpSink out) {
        QueueExport export = new QueueExport(group, out);
        history.forEach(export::survey);
        history.forEach(export::convert);
        if (export.hasDrain) {
            export.complete(history.getLast(), F.DRAIN, new OpValue.Numbers(export.drained), Extras.NONE);
        }
    }

    private void survey(Op op) {
        OpValue value = op.value();
        if (value instanceof ShareValue.Profile profile && profile.group().equals(group)) {
            profiles.put(profile.key(), profile);
            starts.merge(profile.key(), profile.start() < 0 ? Long.MAX_VALUE : profile.start(), Math::min);
        } else if (value instanceof ShareValue.Deliveries fetched && fetched.group().equals(group)) {
            fetched.records().forEach(record -> starts.merge(record.key(), record.offset(), Math::min));
        } else if (value instanceof KeyProfile profile && profile.cleanup() != KeyProfile.Cleanup.NONE) {
            incomplete.add(profile.key());
        } else if (value instanceof OpValue.Bounds deleted) {
            incomplete.add(deleted.key());
        } else if (value instanceof OpValue.Offsets reset && reset.group().equals(group)) {
            reset.keys().forEach(key -> incomplete.add(key.intValue()));
        }
        boolean deletesGroup = value instanceof OpValue.Membership deleted && deleted.group().equals(group);
        mayLoseAll |= op.f().equals(F.BEYOND_BUDGET) || deletesGroup;
    }

    private void convert(Op op) {
        if (op.f().equals(F.SEND) || op.f().equals(F.TXN)) {
            Op invoked = op.type() == OpType.INVOKE ? op : open.getOrDefault(op.process(), op);
            open.put(op.process(), invoked);
            if ((op.value() instanceof OpValue.Mops ? op : invoked).value() instanceof OpValue.Mops mops) {
                for (Mop step : mops.steps()) {
                    if (step instanceof Mop.Send send && starts.containsKey(send.key())) {
                        enqueue(op, send);
                    }
                }
            }
        } else if (op.value() instanceof ShareValue value && value.group().equals(group)) {
            boolean isFinal = op.extras().flag(Extras.FINAL);
            hasDrain |= isFinal && op.type() == OpType.OK;
            if (value instanceof ShareValue.Deliveries fetched) {
                fetched.records().forEach(record -> dequeue(op, record, isFinal));
            }
        }
    }

    private void enqueue(Op op, Mop.Send send) {
        List<Long> record = List.of((long) send.key(), send.value());
        long element = element(record);
        int process = enqueuing.computeIfAbsent(element, unseen -> processes++);
        out.accept(new Op(0, op.timeNanos(), process, outcome(op, send), F.ENQUEUE, OpValue.num(element),
                Extras.of(RECORD, record)));
    }

    private OpType outcome(Op op, Mop.Send send) {
        if (op.type() == OpType.OK) {
            boolean mustBeDelivered = !mayLoseAll && !incomplete.contains(send.key())
                    && send.offset() >= starts.getOrDefault(send.key(), Long.MAX_VALUE);
            return mustBeDelivered ? OpType.OK : OpType.INFO;
        }
        ShareValue.Profile profile = profiles.get(send.key());
        return op.extras().flag(Extras.ABORTED) && (profile == null || !profile.readCommitted()) ? OpType.INFO
                : op.type();
    }

    private void dequeue(Op op, ShareValue.Delivery delivery, boolean isFinal) {
        List<Long> record = List.of((long) delivery.key(), delivery.value());
        if (isFinal) {
            drained.add(element(record));
        } else {
            complete(op, F.DEQUEUE, OpValue.num(element(record)), Extras.of(RECORD, record));
        }
    }

    /** Writes an operation that starts and succeeds at the time of an entry. */
    private void complete(Op at, F f, OpValue result, Extras extras) {
        out.accept(new Op(0, at.timeNanos(), processes, OpType.INVOKE, f, OpValue.NIL, Extras.NONE));
        out.accept(new Op(0, at.timeNanos(), processes++, OpType.OK, f, result, extras));
    }

    private long element(List<Long> record) {
        return elements.computeIfAbsent(record, unseen -> (long) elements.size());
    }
}

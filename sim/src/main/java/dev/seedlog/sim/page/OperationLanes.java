package dev.seedlog.sim.page;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ShareValue;
import dev.seedlog.histories.edn.HistoryWriter;
import dev.seedlog.sim.report.HistoryNames;
import dev.seedlog.sim.report.OperationText;
import dev.seedlog.sim.report.RecordedTimeline;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds a history's client operations and faults to the timeline viewer. */
public final class OperationLanes implements OpSink {

    private static final String FAULTS = "faults";
    private static final String START = "start-";
    private static final String STOP = "stop-";

    private final Page page;
    private final Set<String> evidence = new HashSet<>();
    private final Set<Long> orderedInvocations = new HashSet<>();
    private final HistoryNames names = new HistoryNames();
    private final OperationText calls = new OperationText(names);
    private final Map<Integer, Mark> openOperations = new HashMap<>();
    private final Map<String, Deque<Mark>> openFaults = new HashMap<>();

    public OperationLanes(Page page) {
        this.page = page;
        page.violations().forEach(violation -> evidence.addAll(violation.operations()));
        page.violations().stream().flatMap(violation -> Stream.ofNullable(violation.order()))
                .forEach(order -> order.lastSteps().forEach(step -> orderedInvocations.add(step.invocation())));
    }

    /** Adds an entry to the lane of its client. */
    @Override
    public void accept(Op op) {
        names.accept(op);
        if (!op.isNemesis()) {
            addOperation(op, HistoryNames.clientOf(op));
        } else if (RecordedTimeline.isFault(op)) {
            addFault(op);
        }
    }

    private void addOperation(Op op, String lane) {
        Mark mark = openOperations.remove(op.process());
        if (mark == null || op.type() == OpType.INVOKE) {
            mark = page.add(new Mark(Mark.Kind.OPERATION, lane, op.timeNanos(), "").data(op.index()));
        }
        if (op.type() == OpType.INVOKE) {
            openOperations.put(op.process(), mark.until(Mark.OPEN).status(OpType.INFO.word()));
        } else {
            mark.until(op.timeNanos()).status(op.type().word());
        }
        String text = HistoryWriter.text(op).strip();
        mark.label(calls.label(op)).addDetail(text);
        addSubjects(op, mark);
        if (evidence.contains(text) || orderedInvocations.contains(op.index())) {
            page.keep(mark);
        }
    }

    private void addFault(Op op) {
        String name = op.f().name();
        String text = HistoryWriter.text(op).strip();
        String target = op.value() instanceof OpValue.Free free && free.data() instanceof String named ? named : "";
        Deque<Mark> open = name.startsWith(STOP) ? openFaults.get(name.substring(STOP.length()) + target) : null;
        if (open != null && !open.isEmpty()) {
            open.remove().until(op.timeNanos()).addDetail(text);
            return;
        }
        String kind = name.startsWith(START) ? name.substring(START.length()) : name;
        Mark mark = page.add(new Mark(Mark.Kind.FAULT, page.hasNode(target) ? target : FAULTS, op.timeNanos(),
                calls.label(op).substring(name.length() - kind.length())).addDetail(text));
        if (name.startsWith(START)) {
            openFaults.computeIfAbsent(kind + target, unseen -> new ArrayDeque<>()).add(mark.until(Mark.OPEN));
        }
    }

    private void addSubjects(Op op, Mark mark) {
        if (op.value() instanceof OpValue.Mops mops) {
            mops.steps().forEach(step -> addSubjects(step, mark));
        } else if (op.value() instanceof OpValue.Numbers keys) {
            addPartitions(keys.values(), mark);
        } else if (op.value() instanceof OpValue.Bounds bounds) {
            mark.about(partition(bounds.key()));
        } else if (op.value() instanceof OpValue.Membership membership) {
            addPartitions(membership.keys(), mark.about(Mark.group(membership.group())));
        } else if (op.value() instanceof OpValue.Offsets offsets) {
            addPartitions(offsets.keys(), mark.about(Mark.group(offsets.group())));
        } else if (op.value() instanceof ShareValue share) {
            addPartitions(share.keys(), mark.about(Mark.group(share.group())));
        }
        if (op.extras().get(Extras.GROUP) instanceof String group) {
            mark.about(Mark.group(group));
        }
        Object register = op.extras().get(Extras.KEY);
        if (register != null) {
            mark.about("register " + register);
        }
    }

    private void addSubjects(Mop step, Mark mark) {
        if (step instanceof Mop.Send send) {
            mark.about(partition(send.key()));
        } else if (step instanceof Mop.Poll poll && poll.response() != null) {
            poll.response().forEach(polled -> mark.about(partition(polled.key())));
        }
    }

    private void addPartitions(@Nullable List<Long> keys, Mark mark) {
        if (keys != null) {
            keys.forEach(key -> mark.about(partition(key.intValue())));
        }
    }

    private String partition(int key) {
        return Mark.partition(names.partition(key));
    }
}

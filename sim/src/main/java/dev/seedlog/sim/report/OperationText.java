package dev.seedlog.sim.report;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.Finding;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Polled;
import dev.seedlog.histories.ShareValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Formats client operations for reports and the timeline viewer. */
public final class OperationText {

    private static final int MAX_LISTED = 3;

    private final HistoryNames names;
    private final LongPredicate shownKeys;

    /** Describes operations with all their partitions. */
    public OperationText(HistoryNames names) {
        this.names = names;
        this.shownKeys = key -> true;
    }

    /** Describes the operations that show a finding. Records of other partitions are left out. */
    OperationText(HistoryNames names, Finding finding) {
        this.names = names;
        this.shownKeys = key -> finding.subject().isEmpty() || key == finding.earliest().key();
    }

    /** The function and the value of an entry, without its outcome. */
    public String label(Op op) {
        String value = describe(op.value());
        return op.f() + (value.isEmpty() ? "" : ": " + Abbreviations.apply(value));
    }

    /** The event of an entry of the history. */
    Line event(Op op) {
        String outcome = switch (op.type()) {
            case INVOKE -> "begins";
            case OK -> "succeeded";
            case FAIL -> "failed";
            case INFO -> "has an unknown outcome";
        };
        Object error = op.extras().get(Extras.ERROR);
        String value = describe(op.value());
        return new Line(op.timeNanos(), HistoryNames.clientOf(op), op.f() + " " + outcome
                + (error == null ? "" : " (" + error + ")") + (value.isEmpty() ? "" : ": " + value)
                + " [entry " + op.index() + "]", 1);
    }

    private String describe(OpValue value) {
        if (value instanceof OpValue.Mops mops) {
            return mops.steps().equals(List.of(Mop.Poll.NO_RESPONSE)) ? "" : describe(mops.steps());
        }
        if (value instanceof OpValue.Offsets offsets) {
            return offsets(offsets) + member(offsets.member(), offsets.generation());
        }
        if (value instanceof OpValue.Membership membership) {
            return (membership.keys() == null ? "partitions" : partitions(membership.keys()))
                    + member(membership.member(), membership.generation());
        }
        if (value instanceof OpValue.Bounds bounds) {
            return name(bounds.key()) + (bounds.start() < 0 ? "" : ", start " + bounds.start())
                    + (bounds.end() < 0 ? "" : ", end " + bounds.end());
        }
        if (value instanceof ShareValue share) {
            return partitions(share.keys()) + details(share);
        }
        return value instanceof OpValue.Numbers keys ? partitions(keys.values()) : plain(value);
    }

    private static String details(ShareValue value) {
        if (value instanceof ShareValue.Deliveries fetched) {
            return ", " + fetched.records().size() + " acquired by member " + fetched.member();
        } else if (value instanceof ShareValue.Acks sent) {
            return ", " + sent.acks().size() + " acknowledged by member " + sent.member();
        }
        return value instanceof ShareValue.Progress progress && progress.start() >= 0
                ? ", start " + progress.start() + ", lag " + progress.lag() : "";
    }

    private static String plain(OpValue value) {
        if (value instanceof OpValue.Num number) {
            return "value " + number.value();
        }
        if (value instanceof OpValue.Cas cas) {
            return "value " + cas.expected() + " -> " + cas.next();
        }
        if (value instanceof OpValue.NumberSet set) {
            return counted("value", set.values());
        }
        return value instanceof OpValue.Free free ? free.data().toString() : "";
    }

    private String describe(List<Mop> steps) {
        List<String> parts = new ArrayList<>();
        Map<Integer, List<Mop.Send>> sent = new TreeMap<>();
        for (Mop step : steps) {
            if (step instanceof Mop.Send send && isShown(send.key())) {
                sent.computeIfAbsent(send.key(), unseen -> new ArrayList<>()).add(send);
            } else if (step instanceof Mop.Poll poll && poll.response() != null) {
                poll.response().stream().filter(polled -> isShown(polled.key())).map(this::read).forEach(parts::add);
            } else if (step instanceof Mop.Append append) {
                parts.add("append " + append.value() + " to list " + append.key());
            } else if (step instanceof Mop.ReadList read) {
                parts.add("read list " + read.key()
                        + (read.values() == null ? "" : " with " + counted("value", read.values())));
            }
        }
        sent.forEach((key, sends) -> parts.add(records(sends.stream().mapToLong(Mop.Send::value),
                sends.stream().mapToLong(Mop.Send::offset)) + " to " + name(key)));
        return parts.isEmpty() ? "no records" : String.join("; ", parts);
    }

    private String read(Polled polled) {
        return records(LongStream.of(polled.values()), LongStream.of(polled.offsets())) + " from " + name(polled.key())
                + names.writersOf(LongStream.of(polled.values()));
    }

    private static String records(LongStream values, LongStream offsets) {
        List<Long> known = offsets.filter(offset -> offset >= 0).boxed().toList();
        return counted("value", values.boxed().toList()) + (known.isEmpty() ? "" : " at " + counted("offset", known));
    }

    /** Lists a few numbers, a range, or the first and the last of many. */
    private static String counted(String noun, List<Long> numbers) {
        if (numbers.size() <= 1) {
            return numbers.isEmpty() ? "no " + noun : noun + " " + numbers.get(0);
        }
        long first = numbers.get(0);
        long last = numbers.getLast();
        if (numbers.equals(LongStream.range(0, numbers.size()).map(i -> first + i).boxed().toList())) {
            return noun + "s " + first + " to " + last;
        }
        return numbers.size() > MAX_LISTED ? numbers.size() + " " + noun + "s " + first + ", ..., " + last
                : noun + "s " + numbers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private String offsets(OpValue.Offsets value) {
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < value.keys().size(); i++) {
            long key = value.keys().get(i);
            if (isShown(key)) {
                parts.add(
                        value.offsets() == null ? name(key) : "offset " + value.offsets().get(i) + " of " + name(key));
            }
        }
        return String.join(", ", parts);
    }

    private String partitions(List<Long> keys) {
        return keys.isEmpty() ? "no partition" : keys.stream().map(this::name).collect(Collectors.joining(", "));
    }

    private static String member(String member, long generation) {
        return (member.isEmpty() ? "" : ", member " + member) + (generation < 0 ? "" : ", generation " + generation);
    }

    private boolean isShown(long key) {
        return shownKeys.test(key);
    }

    private String name(long key) {
        return names.partition(key);
    }
}

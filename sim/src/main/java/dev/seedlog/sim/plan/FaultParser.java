package dev.seedlog.sim.plan;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Spelling;
import dev.seedlog.sim.plan.Fault.Timing;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the text form of a {@link Fault}. */
final class FaultParser {

    private static final String DECIMAL = "\\d{1,6}(?:\\.\\d{1,3})?";
    private static final Pattern LASTING =
            Pattern.compile("(?:(?<path>\\S+) )?with probability (?<probability>" + DECIMAL + ")");
    private static final Pattern SCHEDULED = Pattern.compile("(?<target>.+) at (?<at>" + Durations.PATTERN
            + ")(?: for (?<for>" + Durations.PATTERN + "))?(?<timing> [a-z ]+)?(?:, variant (?<variant>-?\\d{1,10}))?");
    private static final Pattern NODE = Pattern.compile("(?<log>the metadata log of )?node (?<id>\\d{1,9})");
    private static final Pattern LEADER = Pattern.compile("the leader of (?<topic>\\S+)-(?<partition>\\d{1,9})");
    private static final String CLIENT = "client ";

    private FaultParser() {
    }

    static Fault parse(String text) {
        String[] words = text.strip().split(" +", 2);
        FaultKind kind = FaultKind.of(words[0]);
        if (kind == null) {
            List<String> ids = Arrays.stream(FaultKind.values()).map(FaultKind::id).toList();
            throw new IllegalArgumentException("there is no fault '" + words[0] + "'; the faults are "
                    + String.join(", ", ids) + Spelling.hint(words[0], ids));
        }
        String rest = words.length > 1 ? words[1] : "";
        return kind.lasting() ? lasting(kind, rest) : scheduled(kind, rest);
    }

    private static Fault lasting(FaultKind kind, String text) {
        Matcher parts = LASTING.matcher(text);
        boolean isPath = kind == FaultKind.RARE_PATHS;
        if (!parts.matches() || isPath != (parts.group("path") != null)) {
            throw expected(kind.id() + (isPath ? " log.roll" : "") + " with probability 0.1");
        }
        int permille = thousandths(parts.group("probability"));
        return isPath ? new Fault.RarePath(parts.group("path"), permille) : new Fault.LinkCondition(kind, permille);
    }

    private static Fault scheduled(FaultKind kind, String text) {
        Matcher parts = SCHEDULED.matcher(text);
        if (!parts.matches() || kind.hasDuration() != (parts.group("for") != null)) {
            throw expected(
                    kind.id() + " " + examples(kind).get(0) + " at 12.4 s" + (kind.hasDuration() ? " for 3 s" : ""));
        }
        Target target = target(parts.group("target"));
        if (target == null || !kind.accepts(target)) {
            throw new IllegalArgumentException("'" + parts.group("target") + "' is not a valid target for " + kind.id()
                    + "; write '" + String.join("' or '", examples(kind)) + "'");
        }
        String variant = parts.group("variant");
        return new Fault.Scheduled(kind, target, millis(parts.group("at")),
                millis(parts.group("for")), timing(parts.group("timing")),
                variant == null ? 0 : Integer.parseInt(variant));
    }

    /** An example of each form of target that a kind accepts. */
    private static List<String> examples(FaultKind kind) {
        return Stream.concat(Stream.of(new Target.Node(2), new Target.Leader("topic-0", 0), Target.ACTIVE_CONTROLLER,
                Target.ALL_CONTROLLERS, new Target.MetadataLog(2), new Target.Client("producer-0")),
                Stream.of(Window.values()))
                .filter(kind::accepts).map(Target::toString).toList();
    }

    private static @Nullable Target target(String text) {
        Matcher node = NODE.matcher(text);
        if (node.matches()) {
            int id = Integer.parseInt(node.group("id"));
            return node.group("log") == null ? new Target.Node(id) : new Target.MetadataLog(id);
        }
        Matcher leader = LEADER.matcher(text);
        if (leader.matches()) {
            return new Target.Leader(leader.group("topic"), Integer.parseInt(leader.group("partition")));
        }
        if (text.startsWith(CLIENT)) {
            return new Target.Client(text.substring(CLIENT.length()));
        }
        return Stream.concat(Stream.of(Target.ACTIVE_CONTROLLER, Target.ALL_CONTROLLERS), Stream.of(Window.values()))
                .filter(role -> role.toString().equals(text)).findFirst().orElse(null);
    }

    private static Timing timing(@Nullable String text) {
        return Arrays.stream(Timing.values()).filter(timing -> timing.text().equals(text == null ? "" : text))
                .findFirst().orElseThrow(() -> new IllegalArgumentException("'" + String.valueOf(text).strip()
                        + "' is not a valid timing; write 'during a write' or 'after a rare path'"));
    }

    private static int millis(@Nullable String duration) {
        long nanos = duration == null ? 0 : Durations.parseNanos(duration);
        int millis = (int) Nanos.toMillis(nanos);
        if (Nanos.ofMillis(millis) != nanos) {
            throw new IllegalArgumentException(
                    "fault times must be whole milliseconds, up to 24 days, not " + duration);
        }
        return millis;
    }

    private static int thousandths(String decimal) {
        return new BigDecimal(decimal).movePointRight(3).intValueExact();
    }

    private static IllegalArgumentException expected(String example) {
        return new IllegalArgumentException("this fault has the form '" + example + "'");
    }
}

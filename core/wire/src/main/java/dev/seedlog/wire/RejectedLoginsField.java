package dev.seedlog.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.base.BufferSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The tagged field of DescribeLogDirs with the addresses at which a broker cannot log in, each with the reason. A
 * response has it only if the request has it, with any value. Kafka ignores it.
 *
 * <p>The value is UTF-8, with a line for each address. A blank divides the address from the reason.
 */
public final class RejectedLoginsField {

    /** The next one after {@link SetAsideField}. */
    private static final int TAG = 10_001;

    private RejectedLoginsField() {
    }

    /** The tagged fields of a message: those with lower tags, and then this one. */
    public static List<UnknownTaggedField> append(List<UnknownTaggedField> lower, Map<String, String> reasons) {
        String lines = reasons.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue().replace('\n', ' '))
                .collect(Collectors.joining("\n"));
        List<UnknownTaggedField> fields = new ArrayList<>(lower);
        fields.add(new UnknownTaggedField(TAG, BufferSlice.of(lines.getBytes(UTF_8))));
        return fields;
    }

    /** Whether the tagged fields of a message have this one. */
    public static boolean isIn(List<UnknownTaggedField> fields) {
        return fields.stream().anyMatch(field -> field.tag() == TAG);
    }

    /** The reasons by address in the tagged fields of a message; empty if they lack this one. */
    public static SortedMap<String, String> in(List<UnknownTaggedField> fields) {
        SortedMap<String, String> reasons = new TreeMap<>();
        for (UnknownTaggedField field : fields) {
            if (field.tag() == TAG) {
                for (String line : new String(field.data().toByteArray(), UTF_8).split("\n", -1)) {
                    int blank = line.indexOf(' ');
                    if (blank > 0) {
                        reasons.put(line.substring(0, blank), line.substring(blank + 1));
                    }
                }
            }
        }
        return reasons;
    }
}

package dev.seedlog.wire.extension;

import dev.seedlog.wire.message.DescribeLogDirsResponse;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Encodes and decodes {@link RejectedLoginsField}, which lists each address where a broker failed to authenticate,
 * together with the reason.
 */
public final class LoginRejections {

    private LoginRejections() {
    }

    /** The field with these reasons. */
    public static RejectedLoginsField toField(Map<String, String> reasons) {
        return new RejectedLoginsField(reasons.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue().replace('\n', ' '))
                .collect(Collectors.joining("\n")));
    }

    /** The authentication failure reasons in a response, by address; empty if the field is absent. */
    public static SortedMap<String, String> in(DescribeLogDirsResponse response) {
        SortedMap<String, String> reasons = new TreeMap<>();
        RejectedLoginsField field = RejectedLoginsField.in(response);
        if (field != null) {
            field.lines().lines().map(line -> line.split(" ", 2)).filter(parts -> parts.length == 2)
                    .forEach(parts -> reasons.put(parts[0], parts[1]));
        }
        return reasons;
    }
}

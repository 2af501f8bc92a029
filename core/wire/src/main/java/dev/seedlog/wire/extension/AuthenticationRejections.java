package dev.seedlog.wire.extension;

import dev.seedlog.wire.message.DescribeLogDirsResponse;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Encodes and decodes {@link AuthenticationFailuresField}, which lists each address where a broker failed to
 * authenticate, together with the reason.
 */
public final class AuthenticationRejections {

    private AuthenticationRejections() {
    }

    /** The field with these reasons. */
    public static AuthenticationFailuresField toField(Map<String, String> reasons) {
        return new AuthenticationFailuresField(reasons.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue().replace('\n', ' '))
                .collect(Collectors.joining("\n")));
    }

    /** The authentication failure reasons in a response, by address; empty if the field is absent. */
    public static SortedMap<String, String> in(DescribeLogDirsResponse response) {
        SortedMap<String, String> reasons = new TreeMap<>();
        AuthenticationFailuresField field = AuthenticationFailuresField.in(response);
        if (field != null) {
            field.lines().lines().map(line -> line.split(" ", 2)).filter(parts -> parts.length == 2)
                    .forEach(parts -> reasons.put(parts[0], parts[1]));
        }
        return reasons;
    }
}

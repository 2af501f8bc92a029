package dev.seedlog.sim.rule;

import dev.seedlog.wire.ErrorCode;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Finds the Kafka error that a fault rule names. Users know errors by their client's names, so besides the protocol's
 * {@code NOT_ENOUGH_REPLICAS}, this accepts forms such as {@code NotEnoughReplicasError},
 * {@code NotEnoughReplicasException}, {@code ErrNotEnoughReplicas} and the code {@code 19}.
 */
final class ErrorNames {

    private static final Set<ErrorCode> ERRORS = EnumSet.complementOf(EnumSet.of(ErrorCode.NONE));
    /** Earlier protocol names that clients still use, and librdkafka's abbreviations. */
    private static final Map<ErrorCode, Set<String>> ALIASES = Map.of(
            ErrorCode.UNKNOWN_SERVER_ERROR, Set.of("UNKNOWN"),
            ErrorCode.CORRUPT_MESSAGE, Set.of("CORRUPT_RECORD", "INVALID_MESSAGE", "INVALID_MSG"),
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, Set.of("UNKNOWN_TOPIC_OR_PART"),
            ErrorCode.NOT_LEADER_OR_FOLLOWER, Set.of("NOT_LEADER_FOR_PARTITION"),
            ErrorCode.MESSAGE_TOO_LARGE, Set.of("MSG_SIZE_TOO_LARGE", "MESSAGE_SIZE_TOO_LARGE", "RECORD_TOO_LARGE"),
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, Set.of("GROUP_LOAD_IN_PROGRESS"),
            ErrorCode.COORDINATOR_NOT_AVAILABLE, Set.of("GROUP_COORDINATOR_NOT_AVAILABLE"),
            ErrorCode.NOT_COORDINATOR, Set.of("NOT_COORDINATOR_FOR_GROUP"),
            ErrorCode.INVALID_TOPIC_EXCEPTION, Set.of("TOPIC_EXCEPTION"));

    private ErrorNames() {
    }

    /** @throws IllegalArgumentException if no error has this name or code */
    static ErrorCode find(String name) {
        if (name.matches("-[1-9]\\d+|_.*")) {
            throw new IllegalArgumentException("the error '" + name + "' arises inside a client, so a broker cannot"
                    + " return it; use a broker's error, or an action such as disconnect or delay");
        }
        return ERRORS.stream().filter(error -> isNameOf(error, name)).findFirst()
                .orElseThrow(() -> JsonFields.unknown("error", name, ERRORS.stream().map(ErrorCode::name).toList()));
    }

    private static boolean isNameOf(ErrorCode error, String name) {
        String wanted = normalize(name);
        return name.equals(String.valueOf(error.code())) || normalize(error.name()).equals(wanted)
                || ALIASES.getOrDefault(error, Set.of()).stream().map(ErrorNames::normalize).anyMatch(wanted::equals);
    }

    private static String normalize(String name) {
        return name.toUpperCase(Locale.ROOT).replace("_", "").replaceAll("^(RDKAFKARESP)?ERR|(ERROR|EXCEPTION)$", "");
    }
}

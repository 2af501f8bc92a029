package dev.seedlog.sim.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.wire.ErrorCode;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names by which a fault rule can select a Kafka error. */
class ErrorNamesTest {

    @Test
    void everyErrorIsFoundByItsNameAndCode() {
        for (ErrorCode error : EnumSet.complementOf(EnumSet.of(ErrorCode.NONE))) {
            assertEquals(error, ErrorNames.find(error.name()));
            assertEquals(error, ErrorNames.find(String.valueOf(error.code())));
        }
    }

    @ParameterizedTest
    @CsvSource({"NotEnoughReplicasError, NOT_ENOUGH_REPLICAS", "KafkaStorageException, KAFKA_STORAGE_ERROR",
        "NOT_LEADER_FOR_PARTITION, NOT_LEADER_OR_FOLLOWER", "ErrNotCoordinatorForGroup, NOT_COORDINATOR",
        "RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE, MESSAGE_TOO_LARGE"})
    void clientNamesAreAccepted(String name, ErrorCode error) {
        assertEquals(error, ErrorNames.find(name));
    }

    @ParameterizedTest
    @CsvSource({"NOT_ENOUGH_REPLICA, did you mean", "NONE, there is no error", "0, there is no error",
        "_TIMED_OUT, inside a client", "-185, inside a client"})
    void otherNamesAreExplained(String name, String text) {
        String message = assertThrows(IllegalArgumentException.class, () -> ErrorNames.find(name)).getMessage();
        assertTrue(message.contains(text), message);
    }
}

package dev.seedlog.sim.workload.hostile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import java.nio.ByteBuffer;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Decoding of the responses that hostile clients receive. */
class HostileConnectionTest {

    /** Seed 424727907387 sent version 5 to a broker that imitated Kafka 3.9, after SaslHandshake. */
    @Test
    void onlyAnApiVersionsErrorMayArriveInVersion0() {
        assertEquals(Set.of(ErrorCode.ILLEGAL_SASL_STATE),
                HostileConnection.errorsIn(decodeVersion0AsVersion5(ErrorCode.ILLEGAL_SASL_STATE)));
        assertThrows(WireFormatException.class, () -> decodeVersion0AsVersion5(ErrorCode.NONE));
    }

    private static WireMessage decodeVersion0AsVersion5(ErrorCode error) {
        byte[] response = ByteBuffer.allocate(10).putInt(1).putShort(error.code()).putInt(0).array();
        return HostileConnection.decode(Api.API_VERSIONS, (short) 5, new UnsafeBuffer(response));
    }
}

package dev.seedlog.server.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.server.pipeline.FailureResponse;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks that the failure responses of APIs contain the error, in every version. */
public final class FailureResponses {

    /** The error response of each API, by version. */
    private final Map<Api, Function<Short, WireMessage>> failures = new EnumMap<>(Api.class);

    public <Q extends WireMessage> void add(Api api, FailureResponse<Q> failure, Q request) {
        failures.put(api, version -> failure.of(request, version, ErrorCode.UNKNOWN_SERVER_ERROR));
    }

    public void addPlain(Api api, Function<ErrorCode, WireMessage> failure) {
        failures.put(api, version -> failure.apply(ErrorCode.UNKNOWN_SERVER_ERROR));
    }

    /** Whether an encoded response contains the error. */
    private static boolean says(byte[] response, short code) {
        for (int i = 0; i + 1 < response.length; i++) {
            if ((short) (response[i] << Byte.SIZE | response[i + 1] & 0xff) == code) {
                return true;
            }
        }
        return false;
    }

    /** Checks all versions, and returns those that have no response. */
    public List<String> check() {
        List<String> without = new ArrayList<>();
        short code = ErrorCode.UNKNOWN_SERVER_ERROR.code();
        failures.forEach((api, failure) -> {
            for (short version = api.lowestVersion(); version <= api.highestVersion(); version++) {
                WireMessage response = failure.apply(version);
                if (response == null) {
                    without.add(api + " " + version);
                } else {
                    assertTrue(says(response.toBytes(version), code), api + " " + version);
                }
            }
        });
        return without;
    }
}

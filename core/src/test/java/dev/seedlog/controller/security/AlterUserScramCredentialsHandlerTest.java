package dev.seedlog.controller.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.controller.ControllerFixture;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.security.ScramUser;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AlterUserScramCredentialsHandlerTest {

    private static final int SHA_256 = 1;
    private static final int SHA_512 = 2;

    private ControllerFixture cluster = new ControllerFixture();

    private static ScramCredentialUpsertion set(String name, int mechanism, int iterations) {
        return ScramCredentialUpsertion.builder().name(name).mechanism((byte) mechanism).iterations(iterations)
                .salt(BufferSlice.of(new byte[] {1})).saltedPassword(BufferSlice.of(new byte[] {2})).build();
    }

    private static ScramCredentialDeletion delete(String name, int mechanism) {
        return ScramCredentialDeletion.builder().name(name).mechanism((byte) mechanism).build();
    }

    private Map<String, ErrorCode> alter(List<ScramCredentialDeletion> deletions, ScramCredentialUpsertion... changes) {
        Map<String, ErrorCode> errors = new TreeMap<>();
        cluster.respond(AlterUserScramCredentialsHandler.CALL, AlterUserScramCredentialsRequest.builder()
                .deletions(deletions).upsertions(List.of(changes)).build()).results()
                .forEach(result -> errors.put(result.user(), ErrorCode.forCode(result.errorCode())));
        return errors;
    }

    private boolean has(String name, int mechanism) {
        return cluster.image().security().scram().containsKey(new ScramUser((byte) mechanism, name));
    }

    @Test
    void credentialsOfBothMechanismsAreSetAndDeleted() {
        assertEquals(Map.of("a", ErrorCode.NONE), alter(List.of(), set("a", SHA_256, 4096), set("a", SHA_512, 16384)));
        assertTrue(has("a", SHA_256) && has("a", SHA_512));
        assertEquals(Map.of("a", ErrorCode.NONE), alter(List.of(delete("a", SHA_256))));
        assertFalse(has("a", SHA_256));
        assertEquals(Map.of("a", ErrorCode.RESOURCE_NOT_FOUND), alter(List.of(delete("a", SHA_256))));
    }

    @Test
    void aUsersCredentialsChangeTogetherOrNotAtAll() {
        assertEquals(Map.of("a", ErrorCode.UNACCEPTABLE_CREDENTIAL, "b", ErrorCode.NONE),
                alter(List.of(), set("a", SHA_256, 4096), set("a", SHA_512, 4095), set("b", SHA_256, 4096)));
        assertFalse(has("a", SHA_256));
        assertTrue(has("b", SHA_256));
        assertEquals(Map.of("b", ErrorCode.DUPLICATE_RESOURCE),
                alter(List.of(delete("b", SHA_256)), set("b", SHA_256, 4096)));
        assertTrue(has("b", SHA_256));
    }

    @Test
    void invalidCredentialsAreRejected() {
        assertEquals(Map.of("", ErrorCode.UNACCEPTABLE_CREDENTIAL, "a", ErrorCode.UNACCEPTABLE_CREDENTIAL,
                "b", ErrorCode.UNSUPPORTED_SASL_MECHANISM),
                alter(List.of(), set("", SHA_256, 4096), set("a", SHA_256, 16385), set("b", 3, 4096)));
        cluster = new ControllerFixture(MetadataVersion.parse("3.4"));
        assertEquals(Map.of("a", ErrorCode.UNSUPPORTED_VERSION), alter(List.of(), set("a", SHA_256, 4096)));
    }
}

package dev.seedlog.server.sasl;

import dev.seedlog.metadata.security.ScramUser;
import dev.seedlog.wire.sasl.ScramHash;
import java.util.Map;
import net.bytebuddy.asm.Advice;

/** Planted authentication bugs. They are in this package because credentials are package-private. */
public final class PlantedAuthenticationBugs {

    private PlantedAuthenticationBugs() {
    }

    /** Keeps the first credential of each user. */
    public static final class FormerPasswordKept {
        private FormerPasswordKept() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("ofTokens") Map<ScramUser, ScramCredentials.Credential> kept,
                @Advice.Argument(0) ScramHash hash, @Advice.Argument(1) String name,
                @Advice.Return(readOnly = false) ScramCredentials.Credential response) {
            if (response.user() != null) {
                kept.putIfAbsent(new ScramUser(hash.id(), name), response);
                response = kept.get(new ScramUser(hash.id(), name));
            }
        }
    }

    /** Rejects about half of all correct passwords. */
    public static final class HalfOfProofsRejected {
        private HalfOfProofsRejected() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) byte[] proof, @Advice.Return(readOnly = false) boolean response) {
            response &= proof[0] >= 0;
        }
    }
}

package dev.seedlog.real.plugin;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.env.plugin.PluginException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GssTokensTest {

    @ParameterizedTest
    @CsvSource({"60847fffffff0609, 1", "6084ffffffff, 1", "608000, 1", "6084, 1", "3080, 3000", "00, 100000"})
    void dangerousTokensAreRejected(String hex, int repetitions) {
        assertThrows(PluginException.class,
                () -> GssTokens.requireSafe(HexFormat.of().parseHex(hex.repeat(repetitions))));
    }

    @Test
    void emptyTokensAndTheLargestTicketsAreAccepted() throws PluginException {
        GssTokens.requireSafe(new byte[0]);
        byte[] token = new byte[4 + 0xffff];
        new Random(1).nextBytes(token);
        GssTokens.requireSafe(ByteBuffer.wrap(token).putInt(0x6082ffff).array());
    }
}

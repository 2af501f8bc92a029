package dev.seedlog.request;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.re2j.Pattern;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientPatternTest {

    @Test
    void ordinaryExpressionsMatch() {
        assertTrue(ClientPattern.compile("app-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
                .matches("app-123e4567-e89b-12d3-a456-426614174000"));
        assertTrue(ClientPattern.compile("/?(\\d{1,3}\\.){3}\\d{1,3}").matches("10.0.0.1"));
        assertTrue(ClientPattern.compile("(?i)ORDERS-\\pL+").matches("orders-Zo\u00eb"));
        assertFalse(ClientPattern.compile("(.*)*(.*)*x").matches("a".repeat(1_000)));
    }

    /** librdkafka sends all patterns of a subscription as one expression. */
    @Test
    void alternativesAddTheirCosts() {
        String uuid = "\\.[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
        assertTrue(ClientPattern.compile("(^orders" + uuid + ")|(^refunds" + uuid + ")|(^invoices" + uuid + ")")
                .matches("refunds.0f8fad5b-d9cb-469f-a165-70867728950e"));
        List<String> tenants = IntStream.range(0, 400).mapToObj(number -> "(^tenant-" + number + "\\..*)").toList();
        assertTrue(ClientPattern.compile(String.join("|", tenants)).matches("tenant-5.orders"));
    }

    @Test
    void costlyExpressionsAreRejectedBeforeTheyAreCompiled() {
        for (String expression : List.of("((a{1000}){1000}){1000}", "(a{1,1000}[)]){1000}", "(a{1000})\\Q\\E{1000}",
                "a{1000}(?s){1000}", "(".repeat(900) + "a" + ")".repeat(900), "a".repeat(8_001), "a?".repeat(2_001),
                "[+-[:]((a{1000}){1000}):]]", "\\pL".repeat(200),
                "(?i)\u1c80", "(?si)[B-\\x{FFFF}]", "a{99999999999999999999}", "(")) {
            assertThrows(IllegalArgumentException.class, () -> ClientPattern.compile(expression), expression);
        }
    }

    @Test
    void alternativesWithALongCommonPrefixAreRejected() {
        String dots = ".".repeat(3_900);
        String nested = "x";
        for (int depth = 0; depth < 10; depth++) {
            nested = "(?:" + ".".repeat(300) + nested + "|" + ".".repeat(300) + "y)";
        }
        for (String expression : List.of(dots + "|" + dots, "(?:" + dots + "|a)|" + dots, nested)) {
            assertFalse(ClientPattern.isValid(expression));
        }
    }

    @Test
    void theLargestExpressionsFitTheStack() {
        assertTrue(ClientPattern.compile(".".repeat(999) + "a|" + ".".repeat(999) + "b").matches("b".repeat(1_000)));
        assertTrue(ClientPattern.compile("a{0,1000}b{0,900}").matches("a".repeat(1_000)));
        assertTrue(ClientPattern.compile("a?".repeat(2_000)).matches("a"));
        assertTrue(ClientPattern.compile("()".repeat(1_000)).matches(""));
        assertTrue(ClientPattern.compile("(".repeat(100) + "a" + ")*".repeat(100)).matches("aa"));
    }

    @Test
    void theSizeBoundsTheCompiledProgram() {
        List<String> parts = List.of("a", ".", "(", "(?:", ")", ")", "(?s)", "[)]", "\\)", "\\\\", "\\Q", "\\E", "|",
                "*", "?", "{9}", "{2,9}", "{9,}", "{0}", "{", "}", "[", "]", "^", "-", "[:", ":]", "[:alpha:]", "{09}",
                "(a{9})",
                "(?P<n>", "\\x{41}", "\\b", "\\");
        RandomSource random = new SeededRandom(1);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder expression = new StringBuilder();
            for (int length = 1 + random.nextInt(10); length > 0; length--) {
                expression.append(parts.get(random.nextInt(parts.size())));
            }
            int size;
            try {
                size = ClientPattern.compile(expression.toString()).size();
            } catch (IllegalArgumentException rejected) {
                continue;
            }
            assertTrue(Pattern.compile(expression.toString()).programSize() <= 2 * size + 4, expression::toString);
        }
    }
}

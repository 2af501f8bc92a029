package dev.seedlog.specs.interop;

import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/**
 * The combinations of static or dynamic voters with a clean or unclean stop of the first node. Each combination starts
 * Kafka several times, so only some of them run; all with {@code -Dseedlog.test.all=true}.
 */
final class QuorumsAndEnds {

    private QuorumsAndEnds() {
    }

    static Stream<Arguments> pairs() {
        Stream<Arguments> some = Stream.of(Arguments.of(true, false), Arguments.of(false, true));
        return Boolean.getBoolean("seedlog.test.all")
                ? Stream.concat(some, Stream.of(Arguments.of(true, true), Arguments.of(false, false))) : some;
    }
}

package dev.seedlog.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.replica.LeaderEligibility.Fact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks every combination of facts. */
class LeaderEligibilityTest {

    private static final Path SOURCE = Path.of("src/main/java/dev/seedlog/replica/LeaderEligibility.java");
    private static final Pattern ROW = Pattern.compile("<tr><td>(.*)</td><td>(\\w+)</td></tr>");

    private record Row(Predicate<Set<Fact>> matches, ReplicaState state) {
    }

    private static Stream<Set<Fact>> combinations() {
        return IntStream.range(0, 1 << Fact.values().length).mapToObj(bits -> {
            Set<Fact> facts = EnumSet.allOf(Fact.class);
            facts.removeIf(fact -> (bits >> fact.ordinal() & 1) == 0);
            return facts;
        });
    }

    private static Predicate<Set<Fact>> condition(String term) {
        Fact fact = Fact.valueOf(term.replace("not ", ""));
        return facts -> facts.contains(fact) != term.startsWith("not ");
    }

    @Test
    void theCodeAgreesWithTheTableInItsJavadoc() throws IOException {
        List<Row> table = ROW.matcher(Files.readString(SOURCE)).results()
                .map(row -> new Row(Stream.of(row.group(1).split(", ")).map(LeaderEligibilityTest::condition)
                        .reduce(Predicate::and).orElseThrow(), ReplicaState.valueOf(row.group(2))))
                .toList();
        combinations().forEach(facts -> assertEquals(
                table.stream().filter(row -> row.matches.test(facts)).findFirst().orElseThrow().state,
                LeaderEligibility.stateOf(facts), facts::toString));
    }

    @Test
    void everyStateIsDocumented() throws IOException {
        String page = Files.readString(Path.of("../specs/reference/fault-model.md"));
        Stream.of(ReplicaState.values())
                .forEach(state -> assertTrue(page.contains("`" + state.label() + "`"), state::label));
    }

    @Test
    void aReplicaLeadsOnlyIfItIsElectedAndHasNotLostRecords() {
        Set<Fact> losses = EnumSet.range(Fact.DIRECTORY_OFFLINE, Fact.LOSS_RECORDED);
        combinations().filter(facts -> LeaderEligibility.stateOf(facts).role() == ReplicaState.Role.LEADER)
                .forEach(facts -> assertTrue(facts.contains(Fact.ELECTED) && Collections.disjoint(facts, losses),
                        facts::toString));
    }
}

package dev.seedlog.histories.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.histories.Finding;
import dev.seedlog.histories.check.CheckResult;
import dev.seedlog.histories.check.HistoryChecker;
import dev.seedlog.histories.transaction.ModelTransactions.Bug;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Histories of a correct coordinator are valid, and those of one with a bug are not. */
class TransactionPropertiesTest {

    private static CheckResult evaluate(ModelTransactions model) {
        HistoryChecker checker = new HistoryChecker();
        model.run(250).forEach(checker::accept);
        return checker.finish();
    }

    @Property(tries = 1000)
    void aCorrectCoordinatorIsValid(@ForAll long seed) {
        CheckResult result = evaluate(new ModelTransactions(seed, Bug.NONE));
        assertEquals(List.of(), result.findings().stream().map(Finding::text).toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"TORN", "DIRTY"})
    void aFaultyCoordinatorIsInvalid(Bug bug) {
        int wrong = 0;
        for (long seed = 0; seed < 300; seed++) {
            ModelTransactions model = new ModelTransactions(seed, bug);
            CheckResult result = evaluate(model);
            if (model.isWrong()) {
                assertNotEquals(CheckResult.Outcome.VALID, result.outcome(), "seed " + seed);
                wrong++;
            }
        }
        assertTrue(wrong > 100, "only " + wrong);
    }

    @Test
    void findsEachTransactionAnomaly() {
        Set<String> names = new TreeSet<>();
        for (long seed = 0; seed < 300; seed++) {
            for (Bug bug : Bug.values()) {
                evaluate(new ModelTransactions(seed, bug)).findings().forEach(finding -> names.add(finding.anomaly()));
            }
        }
        assertTrue(names.containsAll(List.of(TransactionAnomaly.G1C, TransactionAnomaly.G1C_REALTIME,
                TransactionAnomaly.TORN, TransactionAnomaly.UNCOMMITTED_READ)), names.toString());
    }
}

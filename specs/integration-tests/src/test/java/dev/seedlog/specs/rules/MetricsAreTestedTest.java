package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.management.MalformedObjectNameException;
import org.junit.jupiter.api.Test;

/** Each metric that is served has a test in {@code specs/testing/metrics.tsv}. */
class MetricsAreTestedTest {

    @Test
    void eachServedMetricHasATestThatExists() throws IOException, MalformedObjectNameException {
        Map<String, Set<String>> tests = new TreeMap<>();
        for (ListedMetric row : ListedMetric.all()) {
            if (row.isTested()) {
                String[] test = row.text().split("\\.");
                assertEquals(2, test.length, row::toString);
                if (!tests.containsKey(test[0])) {
                    tests.put(test[0], TestSources.testsOf(test[0]));
                }
                assertTrue(tests.get(test[0]).contains(test[1]), () -> "there is no " + row.text());
            }
        }
    }

    @Test
    void noAttributeIsListedTwice() throws IOException, MalformedObjectNameException {
        Set<String> all = new TreeSet<>();
        for (ListedMetric row : ListedMetric.all()) {
            for (String attribute : row.attributes().isEmpty() ? Set.of("*") : row.attributes()) {
                assertTrue(all.add(row.name() + " " + attribute), () -> row.name() + " lists " + attribute + " twice");
            }
        }
    }
}

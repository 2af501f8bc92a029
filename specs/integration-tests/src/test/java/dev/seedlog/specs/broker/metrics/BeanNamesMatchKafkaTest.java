package dev.seedlog.specs.broker.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.monitor.MetricsMBeanServerBuilder;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.common.utils.internals.Sanitizer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Object names with special characters are those that Kafka's own code makes. */
class BeanNamesMatchKafkaTest {

    private static final List<String> VALUES = List.of("plain-1.2_3", "/data/kafka logs", "CN=alice,O=a:b", "100%",
            "a b\tc", "x+y", "*?", "\"quoted\"", "back\\slash", "two\nlines", "Zo\u00eb", "[::1]");

    private final MetricReport report = new MetricReport();
    private final Set<ObjectName> expected = new TreeSet<>();

    @AfterEach
    void forget() {
        MetricsMBeanServerBuilder.show(null);
    }

    private void assertReported() throws JMException {
        assertEquals(expected, new TreeSet<>(ReportedNode.beans(report).queryNames(new ObjectName("kafka.*:*"), null)));
    }

    @Test
    void valuesOfTags() throws JMException {
        for (String value : VALUES) {
            report.gauge(MetricName.of("kafka.log", "LogManager", "LogDirectoryOffline", "logDirectory", value), 0);
            expected.add(new ObjectName("kafka.log:type=LogManager,name=LogDirectoryOffline,logDirectory="
                    + Sanitizer.jmxSanitize(value)));
        }
        assertReported();
    }

    @Test
    void usersAndClientIdsOfQuotas() throws JMException {
        for (String value : VALUES) {
            report.gauge(MetricName.attribute("kafka.server", "Produce", "byte-rate").ofClients(value, value), 0);
            expected.add(new ObjectName("kafka.server:type=Produce,user=" + Sanitizer.sanitize(value) + ",client-id="
                    + Sanitizer.jmxSanitize(value)));
        }
        assertReported();
    }
}

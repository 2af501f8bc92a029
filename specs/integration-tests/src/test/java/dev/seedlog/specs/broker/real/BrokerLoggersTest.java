package dev.seedlog.specs.broker.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Log levels are changed by Kafka's admin client while the node runs (KIP-412). */
class BrokerLoggersTest extends RealSingleNodeTest {

    private static final long PATIENCE_SECONDS = 30;
    private static final ConfigResource LOGGERS = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");
    private static final String LOGGER = "dev.seedlog.node.ControlLoop";

    private Admin admin;

    @BeforeEach
    void openAdmin() {
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterEach
    void closeAdmin() throws Exception {
        alter(LOGGER, null, AlterConfigOp.OpType.DELETE);
        alter("dev.seedlog.node", null, AlterConfigOp.OpType.DELETE);
        admin.close();
    }

    @Test
    void aLevelIsSetAndRemovedBesideOtherSettings() throws Exception {
        String before = level();
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        admin.incrementalAlterConfigs(Map.of(LOGGERS, operation(LOGGER, "ERROR", AlterConfigOp.OpType.SET),
                broker, operation("log.retention.ms", "1000", AlterConfigOp.OpType.SET))).all()
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertEquals("ERROR", level());
        assertEquals("1000", describe(broker, "log.retention.ms"));
        alter("dev.seedlog.node", "WARN", AlterConfigOp.OpType.SET);
        assertEquals("ERROR", level());
        alter(LOGGER, null, AlterConfigOp.OpType.DELETE);
        assertEquals("WARN", level());
        alter("dev.seedlog.node", null, AlterConfigOp.OpType.DELETE);
        assertEquals(before, level());
    }

    @Test
    void unknownLoggersAndLevelsAreRejected() {
        assertRejected(InvalidConfigurationException.class, "no.such.Logger", "INFO", AlterConfigOp.OpType.SET);
        assertRejected(InvalidConfigurationException.class, LOGGER, "LOUD", AlterConfigOp.OpType.SET);
        assertRejected(InvalidRequestException.class, LOGGER, "INFO", AlterConfigOp.OpType.APPEND);
        assertRejected(InvalidRequestException.class, "root", null, AlterConfigOp.OpType.DELETE);
    }

    private void assertRejected(Class<?> error, String logger, String level, AlterConfigOp.OpType type) {
        assertInstanceOf(error, assertThrows(ExecutionException.class, () -> alter(logger, level, type)).getCause());
    }

    private static List<AlterConfigOp> operation(String key, String value, AlterConfigOp.OpType type) {
        return List.of(new AlterConfigOp(new ConfigEntry(key, value), type));
    }

    private void alter(String logger, String level, AlterConfigOp.OpType type) throws Exception {
        admin.incrementalAlterConfigs(Map.of(LOGGERS, operation(logger, level, type))).all()
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private String level() throws Exception {
        return describe(LOGGERS, LOGGER);
    }

    private String describe(ConfigResource resource, String key) throws Exception {
        return admin.describeConfigs(List.of(resource)).all().get(PATIENCE_SECONDS, TimeUnit.SECONDS).get(resource)
                .get(key).value();
    }
}

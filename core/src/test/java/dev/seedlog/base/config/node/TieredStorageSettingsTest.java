package dev.seedlog.base.config.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TieredStorageSettingsTest {

    private static final String OWN = "seedlog.remote.storage.";
    private static final String URL = OWN + "url=s3://bucket";
    private static final String ENABLED = "remote.log.storage.system.enable=true";
    private static final String PLUGIN = "remote.log.storage.manager.class.name=io.aiven.RemoteStorageManager";
    private static final String SECRET = "hunter2";

    @Test
    void theUrlAloneTurnsTieredStorageOn() {
        assertEquals(Optional.empty(), node().objectStore());
        assertFalse(node(OWN + "url=").hasTieredStorage());
        assertEquals(Optional.of(new ObjectStoreConfig("s3://bucket", "", "", "", "", 60_000)),
                node(URL).objectStore());
        assertEquals(List.of(), node(URL).warnings());
    }

    @Test
    void readsAllSettingsOfTheStore() {
        assertEquals(Optional.of(new ObjectStoreConfig("s3://bucket", "http://[::1]:8333", "eu-1", "id", SECRET, 5)),
                node(URL, "seedlog.remote.storage.endpoint=http://[::1]:8333", "seedlog.remote.storage.region=eu-1",
                        "seedlog.remote.storage.access.key.id=id", "seedlog.remote.storage.secret.access.key=" + SECRET,
                        OWN + "timeout.ms=5").objectStore());
    }

    @Test
    void anExplicitFalsePrevailsWithAWarning() {
        NodeConfig node = node(URL, "remote.log.storage.system.enable=false");
        assertEquals(Optional.empty(), node.objectStore());
        assertEquals(List.of(OWN + "url (here:1) has no effect: remote.log.storage.system.enable is false"),
                node.warnings());
    }

    @Test
    void onlyABrokerNeedsAStore() {
        assertRejected("set " + OWN + "url to s3://BUCKET", ENABLED);
        NodeConfig controller = node(ENABLED, "process.roles=controller", "listeners=CONTROLLER://:9093");
        assertTrue(controller.hasTieredStorage());
        assertEquals(Optional.empty(), controller.objectStore());
    }

    @ParameterizedTest
    @CsvSource({"s3://b/, s3://b", "S3://b.c//p/q/, s3://b.c/p/q", "file:///a/b/, file:///a/b", "/a//b, file:///a/b",
        "/a b/c@2/..d, file:///a b/c@2/..d"})
    void normalizesTheUrl(String given, String normalized) {
        assertEquals(normalized, node(OWN + "url=" + given).objectStore().orElseThrow().url());
    }

    @ParameterizedTest
    @ValueSource(strings = {"url=s3://id:hunter2@b", "url=s3://id/hunter2@b", "url=s3://b?key=hunter2", "url=s3://",
        "url=s3://b:9000", "url=s3://b/p/../q", "url=s3://b/p#q", "url=gs://b", "url=https://id:hunter2@host/b",
        "url=bucket", "url=file://host/a", "url=/", "url=/a/..", "url=/a/./b", "url=file:///a/%2e%2e",
        "endpoint=host:9000", "endpoint=https://id:hunter2@host", "endpoint=https://host/?key=hunter2",
        "endpoint=http://host:65536", "region=a b", "access.key.id=id", "secret.access.key=hunter2"})
    void rejectsAnInvalidSettingWithoutShowingIt(String line) {
        assertRejected("(hidden) for configuration " + OWN + line.split("=")[0] + ":", URL, OWN + line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"remote.log.storage.manager.class.name", "remote.log.storage.manager.class.path",
        "remote.log.metadata.manager.class.name", "remote.log.metadata.manager.class.path"})
    void rejectsAPluginOnlyWithTieredStorage(String key) {
        node(key + "=x");
        assertRejected("Remove " + key + " (here:1)", URL, key + "=x");
        assertRejected("and set: " + OWN + "url=s3://BUCKET/PREFIX", ENABLED, key + "=x");
    }

    @Test
    void acceptsTheDefaultsOfPluginSettings() {
        node(URL, "remote.log.storage.manager.class.path=", "remote.log.metadata.manager.class.name="
                + "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager");
    }

    @Test
    void translatesTheSettingsOfAivensPlugin() {
        assertRejected("Records that Kafka has tiered are not read. Remove remote.log.storage.manager.class.name"
                + " (here:1), and set: " + OWN + "url=s3://b/p " + OWN + "region=eu-1 " + OWN
                + "endpoint=http://host:9000 " + OWN + "access.key.id=KEY " + OWN + "secret.access.key=SECRET",
                ENABLED, PLUGIN, "rsm.config.storage.s3.bucket.name=b", "rsm.config.key.prefix=p/",
                "rsm.config.storage.s3.region=eu-1", "rsm.config.storage.s3.endpoint.url=http://host:9000",
                "rsm.config.storage.aws.access.key.id=id", "rsm.config.storage.aws.secret.access.key=" + SECRET);
        assertRejected("endpoint=https://HOST:PORT", ENABLED, PLUGIN,
                "rsm.config.storage.s3.endpoint.url=http://id:" + SECRET + "@host");
    }

    @Test
    void readsThePluginsSettingsFromTheEnvironment() {
        assertEquals(List.of("rsm.config.key.prefix"), EnvironmentEntries.of(Map.of("KAFKA_RSM_CONFIG_KEY_PREFIX", "p"))
                .entries().stream().map(ConfigEntry::name).toList());
    }

    @Test
    void warnsOfThePluginsSettingsWithoutTheirValues() {
        assertEquals(List.of("unknown configuration is ignored: rsm.config.storage.password (here:1)"),
                node(URL, "rsm.config.storage.password=" + SECRET).warnings());
    }

    @Test
    void theDefaultOfLocalRetentionLiesWithinTheTotal() {
        node("log.local.retention.ms=-1");
        assertRejected("log.local.retention.ms=-1 (no limit) exceeds log.retention.ms=3600000", URL,
                "log.local.retention.ms=-1", "log.retention.hours=1");
    }

    private static void assertRejected(String why, String... lines) {
        String message = assertThrows(ConfigException.class, () -> node(lines)).getMessage();
        assertTrue(message.contains(why), message);
        assertFalse(message.contains(SECRET), message);
    }

    private static NodeConfig node(String... lines) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        for (String line : lines) {
            String[] parts = line.split("=", 2);
            entries.add(ConfigTest.entry(parts[0], parts[1]));
        }
        return NodeConfig.of(Config.of(entries));
    }
}

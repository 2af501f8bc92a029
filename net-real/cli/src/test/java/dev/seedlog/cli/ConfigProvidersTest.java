package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Secrets are read from files, directories and the environment. */
class ConfigProvidersTest {

    private static final String KAFKA = "org.apache.kafka.common.config.provider.";
    private static final Map<String, String> ENVIRONMENT = Map.of("STORE_PASSWORD", "from $1 outside");

    @TempDir
    private Path directory;

    private static String resolve(String value, String... more) {
        List<ConfigEntry> entries = new ArrayList<>(List.of(entry("config.providers", "file, dir,env"),
                entry("config.providers.file.class", KAFKA + "FileConfigProvider"),
                entry("config.providers.dir.class", KAFKA + "DirectoryConfigProvider"),
                entry("config.providers.env.class", KAFKA + "EnvVarConfigProvider"),
                entry("ssl.key.password", value)));
        for (int i = 0; i < more.length; i += 2) {
            entries.add(entry(more[i], more[i + 1]));
        }
        List<ConfigEntry> resolved = ConfigProviders.resolve(entries, ENVIRONMENT);
        assertEquals(List.of("config.providers", "ssl.key.password"), resolved.stream().map(ConfigEntry::name)
                .toList());
        return resolved.get(1).value();
    }

    private static ConfigEntry entry(String name, String value) {
        return new ConfigEntry(name, value, "here:1");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a reference cannot contain a drive letter")
    void referencesAreReplacedByTheirValues() throws IOException {
        Path file = Files.writeString(directory.resolve("secrets.properties"), "a=1\nb = two words\n");
        Files.writeString(directory.resolve("password"), "three");
        assertEquals("two words", resolve("${file:" + file + ":b}"));
        assertEquals("three/1", resolve("${dir:" + directory + ":password}/${file:" + file + ":a}"));
        assertEquals("from $1 outside", resolve("${env:STORE_PASSWORD}"));
        assertEquals("${other:x} {env:STORE_PASSWORD}", resolve("${other:x} {env:STORE_PASSWORD}"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a reference cannot contain a drive letter")
    void missingAndForbiddenReferencesPreventTheStart() throws IOException {
        Path file = Files.writeString(directory.resolve("secrets.properties"), "a=1");
        assertRejected("the file has no entry 'b'", "${file:" + file + ":b}");
        assertRejected("there is no file", "${dir:" + directory + ":missing}");
        assertRejected("the environment variable is not set", "${env:MISSING}");
        assertRejected("is not within allowed.paths=/run", "${file:" + file + ":a}",
                "config.providers.file.param.allowed.paths", "/run");
        assertRejected("does not match allowlist.pattern=KAFKA_.*", "${env:STORE_PASSWORD}",
                "config.providers.env.param.allowlist.pattern", "KAFKA_.*");
        assertRejected("it has no path", "${dir:password}");
        assertRejected("Failed to load the config provider 'env'", "${env:x}", "config.providers.env.class",
                "org.example.Vault");
    }

    @Test
    void providersAndReferencesThatAreNotUsedNeedNotExist() {
        assertEquals("x", resolve("${env:x}", "config.providers.env.class", "org.example.Vault", "ssl.key.password",
                "x"));
    }

    private static void assertRejected(String why, String value, String... more) {
        ConfigException rejected = assertThrows(ConfigException.class, () -> resolve(value, more));
        assertTrue(rejected.getMessage().contains(why), rejected.getMessage());
    }
}

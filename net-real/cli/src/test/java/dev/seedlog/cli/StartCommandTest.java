package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.real.disk.Platform;
import dev.seedlog.real.plugin.SystemJaasFile;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class StartCommandTest {

    @TempDir
    Path folder;

    private final Map<String, String> environment = new TreeMap<>();
    private final StringWriter err = new CapturedText();
    private final StringWriter out = new CapturedText();
    private NodeConfig started;

    @Test
    void startsWithTheSettingsOfTheCommandLine() {
        Path data = folder.resolve("a/b");
        assertEquals(ExitStatus.OK, start("--dir", data.toString(), "--override", "node.id=7", "--override",
                "num.partitions=3"));
        assertEquals(7, started.nodeId());
        assertEquals(List.of(data.toString()), started.logDirs());
        assertTrue(Files.isDirectory(data));
        assertEquals("", err.toString());
    }

    @Test
    void theCommandLinePrevailsOverTheEnvironmentAndThatOverTheFile() throws IOException {
        Path file = config("num.partitions=2", "default.replication.factor=2", "message.max.bytes=2");
        environment.put("KAFKA_DEFAULT_REPLICATION_FACTOR", "3");
        environment.put("KAFKA_CFG_MESSAGE_MAX_BYTES", "3");
        assertEquals(ExitStatus.OK, start("--config", file.toString(), "--override", "message.max.bytes=4", "--dir",
                folder.toString()));
        assertEquals(2, started.config().getInt(BrokerConfigKeys.NUM_PARTITIONS));
        assertEquals(3, started.config().getInt(BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR));
        assertEquals(4, started.config().getInt(BrokerConfigKeys.MESSAGE_MAX_BYTES));
    }

    @Test
    void takesTheArgumentsOfKafkaServerStart() throws IOException {
        Path file = config("log.dirs=" + folder, "num.partitions=2");
        assertEquals(ExitStatus.OK, start(file.toString(), "--override", "message.max.bytes=4"), err.toString());
        assertEquals(2, started.config().getInt(BrokerConfigKeys.NUM_PARTITIONS));
        assertEquals(4, started.config().getInt(BrokerConfigKeys.MESSAGE_MAX_BYTES));
    }

    @Test
    void aDryRunStartsNothingAndCreatesNoDirectory() {
        assertEquals(ExitStatus.OK, start("--dry-run", "--dir", folder.resolve("data").toString()), err::toString);

        assertNull(started);
        assertFalse(Files.exists(folder.resolve("data")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"num.partitions=three | num.partitions",
        "create.topic.policy.class.name=Missing | Failed to load",
        "seedlog.format.scram.credentials=typo | seedlog.format.scram.credentials",
        "listener.security.protocol.map=PLAINTEXT:SSL,CONTROLLER:PLAINTEXT | missing.p12"})
    void aDryRunRejectsWhatWouldStopTheNode(String setting, String error) {
        assertEquals(ExitStatus.USAGE, start("--dry-run", "-o", setting, "-o", "ssl.keystore.location=missing.p12",
                "-o", "ssl.keystore.password=secret"));

        assertTrue(err.toString().contains(error), err::toString);
    }

    @Test
    void commonArgumentsNeedNoPicocli() throws IOException {
        Path file = config("num.partitions=2");
        assertEquals(OptionalInt.of(ExitStatus.OK),
                startDirectly(file.toString(), "--override", "node.id=7", "--dir", folder.toString()));
        assertEquals(2, started.config().getInt(BrokerConfigKeys.NUM_PARTITIONS));
        assertEquals(7, started.nodeId());
        assertEquals(List.of(folder.toString()), started.logDirs());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "--dir", "--dir --help", "a b", "a --config b", "--dir a --dir b", "--port 1"})
    void picocliGetsAllOtherArguments(String arguments) {
        assertEquals(OptionalInt.empty(), startDirectly(arguments.split(" ")));
    }

    private OptionalInt startDirectly(String... arguments) {
        return new StartCommand((config, stopWhenReady) -> {
            started = config;
            return ExitStatus.OK;
        }, environment).tryRunDirectly(List.of(arguments), new PrintWriter(err));
    }

    @Test
    void aLoneNodeWithAPortNeedsNoOtherFixedPort() {
        assertEquals(ExitStatus.OK, start("--port", "9093", "--dir", folder.toString()), err.toString());
        assertEquals(List.of("PLAINTEXT://localhost:9093", "CONTROLLER://localhost:0"),
                started.config().getList(BrokerConfigKeys.LISTENERS));
    }

    @ParameterizedTest
    @CsvSource({"9092, 7000", "443, 443"})
    void thePortMovesTheFirstListenerForClients(int advertised, int expected) throws IOException {
        Path file = config("listeners=CONTROLLER://:9093,PLAINTEXT://[::1]:9092",
                "advertised.listeners=PLAINTEXT://host:" + advertised);
        assertEquals(ExitStatus.OK, start(file.toString(), "--port", "7000", "--dir", folder.toString()));
        assertEquals(List.of("CONTROLLER://:9093", "PLAINTEXT://[::1]:7000"),
                started.config().getList(BrokerConfigKeys.LISTENERS));
        assertEquals(List.of("PLAINTEXT://host:" + expected),
                started.config().getList(BrokerConfigKeys.ADVERTISED_LISTENERS));
    }

    @Test
    void theBundledFileHasOneReplicaOnlyWithoutAQuorum() {
        String[] bundled = {"--config", "src/main/dist/conf/server.properties", "--dir", folder.toString()};
        assertEquals(ExitStatus.OK, start(bundled), err.toString());
        assertEquals(1, started.config().getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR));

        environment.put("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@localhost:9093,2@b:9093,3@c:9093");
        assertEquals(ExitStatus.OK, start(bundled), err.toString());
        assertEquals(3, started.config().getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR));
        assertTrue(started.config().entry(BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR).isEmpty());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void aWrittenConfigurationIsPrivate() throws IOException {
        Path file = Files.writeString(folder.resolve("written.properties"), "");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        PropertiesFile.write(file, List.of("ssl.key.password=secret"));

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void aNodeOfAClusterHasKafkasReplicationFactors() {
        environment.put("KAFKA_BROKER_ID", "2");
        environment.put("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:9093,2@localhost:9093,3@c:9093");
        assertEquals(ExitStatus.OK, start("--dir", folder.toString()), err.toString());
        assertEquals(2, started.nodeId());
        assertEquals(3, started.config().getInt(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR));
        assertEquals(2, started.config().getInt(BrokerConfigKeys.TRANSACTION_STATE_LOG_MIN_ISR));
    }

    @Test
    void theEnvironmentCanConfigureAProviderOfValues() {
        environment.put("KAFKA_CONFIG_PROVIDERS", "env");
        environment.put("KAFKA_CONFIG_PROVIDERS_ENV_CLASS",
                "org.apache.kafka.common.config.provider.EnvVarConfigProvider");
        environment.put("KAFKA_NUM_PARTITIONS", "${env:PARTITIONS}");
        environment.put("PARTITIONS", "7");
        assertEquals(ExitStatus.OK, start("--dir", folder.toString()), err.toString());
        assertEquals(7, started.config().getInt(BrokerConfigKeys.NUM_PARTITIONS));
        assertEquals("", err.toString());
    }

    @Test
    void reportsAnInvalidValueWithItsSource() throws IOException {
        Path file = config("num.partitions=none");
        assertEquals(ExitStatus.USAGE, start("--config", file.toString(), "--dir", folder.toString()));
        assertNull(started);
        assertEquals("seedlog start: " + file + ":5: Invalid value 'none' for configuration num.partitions: it must be "
                + "an int of at least 1\n", err.toString());
    }

    @Test
    void unknownNamesAreWarnings() {
        environment.put("KAFKA_PORT", "tcp://10.0.0.1:9092");
        environment.put("KAFKA_CFG_LOG_DRIS", "/data");
        environment.put("KAFKA_HEAP_OPTS", "-Xmx1g");
        assertEquals(ExitStatus.OK, start("--dir", folder.toString(), "--override", "num.partitons=3", "--override",
                "num.io.threads=3"));
        assertEquals(List.of("warning: ignoring environment variables that match no configuration: "
                + "KAFKA_CFG_LOG_DRIS (did you mean KAFKA_CFG_LOG_DIRS?), KAFKA_PORT",
                "warning: unknown configuration is ignored: num.partitons (--override; did you mean 'num.partitions'?)",
                "warning: configuration that is not implemented yet has no effect: num.io.threads (--override)"),
                err.toString().lines().toList());
    }

    @Test
    void aMissingDirectoryOfTheConfigurationIsAnError() throws IOException {
        Path missing = folder.resolve("mnt");
        Path file = config("log.dirs=" + missing);
        assertEquals(ExitStatus.USAGE, start("--config", file.toString()));
        assertTrue(err.toString().contains(missing + "' of log.dirs does not exist"), err.toString());
        assertFalse(Files.exists(missing));
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:\\my data", "C:\\temp"})
    @EnabledOnOs(value = OS.WINDOWS, disabledReason = "needs drive letters")
    @Tag("other-platform")
    void unescapedBackslashesAreExplained(String directory) throws IOException {
        assertEquals(ExitStatus.USAGE, start("--config", config("log.dirs=" + directory).toString()));
        assertTrue(err.toString().contains("use forward slashes"), err.toString());
    }

    @Test
    void aFailedDiskOfSeveralIsAWarning() throws IOException {
        Path missing = folder.resolve("mnt");
        Path file = config("log.dirs=" + folder + "," + missing);
        assertEquals(ExitStatus.OK, start("--config", file.toString()));
        assertEquals(1, err.toString().lines().count(), err.toString());
        assertTrue(err.toString().startsWith("warning: The directory '" + missing), err.toString());
        assertFalse(Files.exists(missing));
    }

    @Test
    void aDirectoryThatIsAFileIsAnError() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        assertEquals(ExitStatus.USAGE, start("--dir", file.toString()));
        assertTrue(err.toString().contains("is not a directory"), err.toString());
    }

    @Test
    void aDirectoryThatCannotBeCreatedIsAnError() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        assertEquals(ExitStatus.USAGE, start("--dir", file.resolve("below").toString()));
        assertTrue(err.toString().contains("'" + file.resolve("below") + "' cannot be created"), err.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--frobnicate", "--override|novalue", "--config|/does/not/exist", "--override", "stray",
        "--dir|a|--override|log.dirs=b", "--dir|a,b", "a|b", "a|--config|b", "--port|65536", "--port|1|-daemon"})
    void invalidUsageIsOneLine(String arguments) {
        assertEquals(ExitStatus.USAGE, start(arguments.split("\\|")));
        assertEquals(1, err.toString().lines().count(), err.toString());
        assertTrue(err.toString().startsWith("seedlog start: "), err.toString());
    }

    @Test
    void helpAndVersionGoToStandardOutput() {
        assertEquals(ExitStatus.OK, start("--help"));
        assertTrue(out.toString().contains("--override KEY=VALUE"), out.toString());
        assertEquals(ExitStatus.OK, start("--version"));
        assertTrue(out.toString().contains("seedlog 0."), out.toString());
        assertEquals("", err.toString());
    }

    @Test
    void aFailedRunnerHasItsOwnExitStatus() {
        assertEquals(ExitStatus.FAILURE, execute((config, stop) -> {
            throw new IllegalStateException("broken");
        }, "--dir", folder.toString()));
        assertTrue(err.toString().contains("broken"), err.toString());
    }

    @Test
    void theStatusOfTheNodeIsThatOfTheCommand() {
        assertEquals(ExitStatus.FAILURE, execute((config, stop) -> stop ? ExitStatus.FAILURE : ExitStatus.OK,
                "--dir", folder.toString(), "--stop-when-ready"));
    }

    @Test
    void theFileIsReadAsIso88591() throws IOException {
        Path file = config("super.users=User:J\u00fcrgen");
        Files.writeString(file, "# Gr\u00f6sse\nbroker.rack=Z\u00fcrich \\u6771\n", StandardCharsets.ISO_8859_1,
                StandardOpenOption.APPEND);
        assertEquals(ExitStatus.OK, start("--config", file.toString(), "--dir", folder.toString()), err.toString());
        assertEquals("Z\u00fcrich \u6771", started.config().getString(BrokerConfigKeys.BROKER_RACK));
        assertEquals(List.of("super.users"), err.toString().lines().filter(line -> line.contains("looks like UTF-8"))
                .map(line -> line.split(" ")[1]).toList());
        PropertiesFile.write(file, List.of("log.dirs=/Z\u00fcrich/\u6771"));
        assertEquals("/Z\u00fcrich/\u6771", PropertiesFile.read(file).get(0).value());
    }

    @Test
    void theJaasFileIsReadIfAListenerNeedsIt() throws IOException {
        Path jaas = folder.resolve("jaas.conf");
        String[] withSasl = {"--config", config("sasl.enabled.mechanisms=PLAIN",
                "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.mechanism.inter.broker.protocol=PLAIN").toString(),
            "--dir", folder.toString()};
        String section = "// Users\nKafkaServer {\n org.apache.kafka.common.security.plain.PlainLoginModule required\n"
                + " username=\"ann\" password=\"secret\" user_ann=\"${java.version}\"";
        System.setProperty(SystemJaasFile.PROPERTY, jaas.toString());
        try {
            assertEquals(ExitStatus.OK, start("--dir", folder.toString()), err.toString());
            assertEquals(ExitStatus.USAGE, start(withSasl));
            assertTrue(err.toString().contains(jaas + ": there is no such file"), err.toString());
            Files.writeString(jaas, section + " user_bob=top secret;\n};\n");
            assertEquals(ExitStatus.USAGE, start(withSasl));
            assertTrue(err.toString().contains("is malformed in line 4") && !err.toString().contains("secret"),
                    err.toString());
            Files.writeString(jaas, section + ";\n};\n");
            assertEquals(ExitStatus.OK, start(withSasl), err.toString());
            assertEquals(Map.of("ann", System.getProperty("java.version")),
                    started.sasl().listener("PLAINTEXT").users());
        } finally {
            System.clearProperty(SystemJaasFile.PROPERTY);
        }
    }

    private Path config(String... lines) throws IOException {
        List<String> all = new ArrayList<>(List.of("process.roles=broker,controller", "node.id=1",
                "listeners=PLAINTEXT://:9092,CONTROLLER://:9093", "controller.listener.names=CONTROLLER"));
        List.of(lines).forEach(line -> all.add(line.replace(folder.toString() + File.separator, folder + "/")
                .replace(folder.toString(), Platform.withSlashes(folder))));
        return Files.write(folder.resolve("server.properties"), all);
    }

    private int start(String... arguments) {
        return execute((config, stopWhenReady) -> {
            started = config;
            return ExitStatus.OK;
        }, arguments);
    }

    private int execute(NodeRunner runner, String... arguments) {
        CommandLine line = SeedlogCommand.commandLine(Map.of("start", () -> new StartCommand(runner, environment)));
        line.setErr(new PrintWriter(err, true));
        line.setOut(new PrintWriter(out, true));
        String[] all = new String[arguments.length + 1];
        all[0] = "start";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return SeedlogCommand.execute(line, all);
    }
}

package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code seedlog user} against a real node with SASL. */
class UserCommandTest {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private final RealCluster cluster = ClusterDriver.real()
            .config("listeners", "SASL_PLAINTEXT://localhost:0,PLAINTEXT://localhost:0,CONTROLLER://localhost:0")
            .config("listener.security.protocol.map",
                    "SASL_PLAINTEXT:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT")
            .config("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")
            .config("listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_admin=\"top-secret\";")
            .start();

    @TempDir
    private Path folder;
    private Path admin;

    @BeforeEach
    void writeAuthentication() throws IOException {
        admin = Files.write(folder.resolve("admin"), List.of("security.protocol=SASL_PLAINTEXT", "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + PLAIN + "username=\"admin\" password=\"top-secret\";"));
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    private CommandRun as(Path properties) {
        return CommandRun.against(cluster.bootstrapServers()).variable("SEEDLOG_COMMAND_CONFIG", properties.toString());
    }

    private void awaitAuthentication(Path properties, int status) {
        cluster.awaitUntil(() -> as(properties).run("user list").status() == status);
    }

    @Test
    void aUserAuthenticatesWithItsFileUntilItsPasswordIsChangedOrDeleted() throws Exception {
        Path first = folder.resolve("first");
        assertEquals("""
                USER  MECHANISM      ITERATIONS
                bob   SCRAM-SHA-512  4096
                bob   SCRAM-SHA-256  4096
                """, as(admin).input("a \"b\" \\ ü;\r\nignored\n")
                .run("user create bob -m SCRAM-SHA-512,SCRAM-SHA-256 --write-config " + first).succeeds());
        if (!OS.WINDOWS.isCurrentOs()) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(first)));
        }
        assertFalse(Files.readString(first).contains("top-secret"));
        awaitAuthentication(first, ExitStatus.OK);
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(first)) {
            properties.load(in);
        }
        try (Admin kafka = Admin.create(properties)) {
            assertEquals(cluster.clusterId(), kafka.describeCluster().clusterId().get(60, TimeUnit.SECONDS));
        }
        as(admin).run("user create bob --password x").fails(ExitStatus.FAILURE, "user 'bob' exists");

        Path second = folder.resolve("second");
        as(admin).run("user update bob --random-password --write-config " + second).succeeds();
        awaitAuthentication(first, ExitStatus.FAILURE);
        as(second).run("user list").succeeds();
        as(admin).run("user delete bbo").fails(ExitStatus.FAILURE, "no SCRAM user 'bbo'; did you mean 'bob'?");
        as(admin).run("user delete bob").succeeds();
        awaitAuthentication(second, ExitStatus.FAILURE);
        assertEquals("[]\n", as(admin).run("user list --json").succeeds());
    }

    @Test
    void badInputCreatesNoUserAndLeavesNoFile() throws IOException {
        as(admin).run("user create bob").fails(ExitStatus.USAGE, "the password is empty");
        as(admin).input(new ByteArrayInputStream(new byte[] {-1})).run("user create bob")
                .fails(ExitStatus.USAGE, "not valid UTF-8");
        as(admin).input("x".repeat(5_000)).run("user create bob").fails(ExitStatus.USAGE, "more than 4096 bytes");
        as(admin).run("user create bob --password-file nothing").fails(ExitStatus.USAGE, "there is no such file");
        as(admin).run("user create bob --random-password").fails(ExitStatus.USAGE, "needs --write-config");
        as(admin).run("user create bob --password x --write-config " + admin).fails(ExitStatus.USAGE,
                "the file exists");
        Path unused = folder.resolve("unused");
        as(admin).run("user create '' --password x --write-config " + unused)
                .fails(ExitStatus.FAILURE, "Username must not be empty");
        assertFalse(Files.exists(unused));
        try (PipedOutputStream keyboard = new PipedOutputStream()) {
            as(admin).input(new PipedInputStream(keyboard)).start("user create bob").interrupt()
                    .fails(ExitStatus.INTERRUPTED, "interrupted");
        }
        assertEquals("[]\n", as(admin).run("user list --json").succeeds());
    }
}

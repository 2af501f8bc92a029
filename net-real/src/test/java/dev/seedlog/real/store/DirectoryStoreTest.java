package dev.seedlog.real.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.contract.ObjectStoreContract;
import dev.seedlog.env.contract.StoreClient;
import dev.seedlog.env.contract.StoreClient.Request;
import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.RealTestWorld;
import dev.seedlog.real.disk.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The contract of the store in a directory, and what only a directory or a real node has. */
class DirectoryStoreTest extends ObjectStoreContract {

    private Path root;

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }

    @Override
    protected ObjectStoreConfig newLocation(String scratchDirectory) {
        root = Path.of(scratchDirectory, "new", "store");
        return locationWithTimeout(60_000);
    }

    private ObjectStoreConfig locationWithTimeout(int timeoutMs) {
        return new ObjectStoreConfig("file://" + root.toUri().getPath().replaceFirst("/$", ""), "", "", "", "",
                timeoutMs);
    }

    @Override
    protected int unfinishedUploads() {
        return (int) below(root.toFile()).filter(file -> file.getName().indexOf('~') > 0).count();
    }

    /** Unlike Files.walk, this tolerates files that vanish. */
    private static Stream<File> below(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of)
                .flatMap(file -> Stream.concat(Stream.of(file), below(file)));
    }

    private List<String> paths() {
        return below(root.toFile()).map(file -> Platform.withSlashes(root.relativize(file.toPath()))).sorted().toList();
    }

    @Test
    void onlyAWriteCreatesTheRoot() {
        client().keys("", "");
        client().get("a").error();
        client().delete("a").value();
        client().abortUploads("").value();
        assertFalse(Files.exists(root));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void filesHaveTheAccessOfTheNode() throws IOException {
        client().put("a/b", ONE).value();
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("a"))));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("a/b"))));
    }

    @Test
    void emptiedFoldersAreRemovedWhileOthersWriteIntoThem() {
        for (int round = 0; round < 10; round++) {
            List<String> keys = IntStream.range(0, 4).mapToObj(i -> "a/b/" + i).toList();
            keys.stream().flatMap(key -> Stream.of(client().put(key, ONE), client().delete(key))).toList()
                    .forEach(Request::value);
            keys.forEach(key -> client().delete(key).value());
            assertEquals(List.of("~store"), paths());
        }
    }

    @Test
    void theFilesOfKilledWritersAreHiddenAndThenRemoved() throws IOException {
        client().put("a/b", ONE).value();
        Files.createDirectories(root.resolve("c"));
        for (String left : List.of("a/b~lock", "a/b~put", "c/d~upload-1", "c/e~lock")) {
            Files.write(root.resolve(left), TWO);
        }
        assertEquals(List.of("a/b"), client().keys("", ""));
        assertArrayEquals(ONE, client().get("a/b").value().bytes());
        client().abortUploads("").value();
        assertEquals(List.of("a", "a/b", "~store"), paths());
    }

    @Test
    void aVanishedMountIsNotAnEmptyStore() throws IOException {
        client().put("a", ONE).value();
        Path away = Files.move(root, root.resolveSibling("away"));
        Files.createDirectory(root);
        for (Request<?> request : List.of(client().get("a"), client().list("", ""), client().put("a", TWO),
                client().delete("a"), client().abortUploads(""))) {
            assertFails(StoreError.Kind.REJECTED, request);
        }
        Files.delete(root);
        Files.move(away, root);
        assertArrayEquals(ONE, client().get("a").value().bytes());
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
    void aFullDiskRejectsAPut() throws IOException {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full));
        client().put("a", ONE).value();
        Files.createSymbolicLink(root.resolve("a~put"), full);
        assertFails(StoreError.Kind.REJECTED, client().put("a", TWO));
        assertArrayEquals(ONE, client().get("a").value().bytes());
        assertEquals(List.of("a", "~store"), paths());
    }

    @Test
    void stuckUploadsTimeOutAlsoInTheQueueAndDelayNoOtherRequest() throws IOException {
        client().put("a", ONE).value();
        StoreClient impatient = clientOf(locationWithTimeout(100));
        synchronized (root.toRealPath().resolve("b~lock").toString().intern()) {
            List<Request<Void>> uploads = IntStream.range(0, 40)
                    .mapToObj(i -> impatient.complete(impatient.store().upload("b"), ONE)).toList();
            uploads.forEach(upload -> assertFails(StoreError.Kind.UNAVAILABLE, upload));
            client().put("a", TWO).value();
            client().get("a").value();
        }
        client().put("b", TWO).value();
    }

    @Test
    void s3NeedsItsModule() {
        StoreError error = clientOf(config().at("s3://bucket")).get("a").error();
        assertEquals(StoreError.Kind.REJECTED, error.kind());
        assertTrue(error.reason().contains("dev.seedlog:seedlog-s3"), error.reason());
    }
}

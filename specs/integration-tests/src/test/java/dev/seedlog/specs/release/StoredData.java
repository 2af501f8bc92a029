package dev.seedlog.specs.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The log directories and object stores that one release left behind, packed with their modification times.
 *
 * @param release the abbreviated commit that wrote the data
 */
record StoredData(String release, Ending ending) {

    /** Where the writer keeps the data. The cluster metadata and the manifests contain this path. */
    static final Path ORIGINAL_ROOT = Path.of("/tmp/seedlog-stored-data");
    /** The node's object store. */
    static final String OBJECTS = "objects";
    /** The object store of a lost cluster, from which a topic was restored. */
    static final String ORIGIN = "origin";
    static final String SASL_LISTENER = "SASL_PLAINTEXT";

    /** How the node that wrote the data ended. */
    enum Ending {
        KILLED, STOPPED
    }

    /** The settings of the node, both for writing and for opening the data. Sessions outlast both. */
    static Map<String, String> settings(Path root) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("log.dirs", root.resolve("logs-a") + "," + root.resolve("logs-b"));
        settings.put("seedlog.remote.storage.url", ORIGINAL_ROOT.resolve(OBJECTS).toString());
        settings.put("seedlog.shards", "4");
        settings.put("seedlog.disk.reserve.bytes", "0");
        settings.put("listeners", "PLAINTEXT://localhost:0,SASL_PLAINTEXT://localhost:0,CONTROLLER://localhost:0");
        settings.put("listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-256");
        settings.put("delegation.token.secret.key", "only for this test");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:ANONYMOUS");
        settings.put("metadata.log.max.record.bytes.between.snapshots", "2048");
        settings.put("log.index.size.max.bytes", "4096");
        settings.put("log.index.interval.bytes", "1");
        settings.put("seedlog.directory.epoch.interval.ms", "1000");
        settings.put("log.initial.task.delay.ms", "0");
        settings.put("log.retention.check.interval.ms", "100");
        settings.put("log.cleaner.backoff.ms", "100");
        settings.put("remote.log.manager.task.interval.ms", "50");
        settings.put("group.initial.rebalance.delay.ms", "0");
        for (String topic : new String[] {"offsets.topic", "transaction.state.log", "share.coordinator.state.topic"}) {
            settings.put(topic + ".num.partitions", "2");
            settings.put(topic + ".replication.factor", "1");
        }
        settings.put("transaction.state.log.min.isr", "1");
        settings.put("share.coordinator.state.topic.min.isr", "1");
        for (String protocol : new String[] {"consumer", "share", "streams"}) {
            settings.put("group." + protocol + ".session.timeout.ms", "900000");
            settings.put("group." + protocol + ".max.session.timeout.ms", "900000");
        }
        return settings;
    }

    /** What the release reported about the data, as a {@link StateDescription}. */
    Path descriptionFile() {
        return Releases.folderOf(release).resolve(name() + ".txt");
    }

    void pack(Path root) throws IOException {
        Files.createDirectories(archive().getParent());
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive())); Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.filter(Files::isRegularFile).sorted().toList()) {
                zip.putNextEntry(new ZipEntry(root.relativize(path).toString())
                        .setLastModifiedTime(Files.getLastModifiedTime(path)));
                Files.copy(path, zip);
            }
        }
    }

    /** Returns the time of the last write. */
    FileTime unpack(Path root) throws IOException {
        FileTime lastWrite = FileTime.fromMillis(0);
        try (var zip = new ZipInputStream(Files.newInputStream(archive()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = root.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
                FileTime modified = entry.getLastModifiedTime();
                Files.setLastModifiedTime(file, modified);
                lastWrite = modified.compareTo(lastWrite) > 0 ? modified : lastWrite;
            }
        }
        return lastWrite;
    }

    private Path archive() {
        return Releases.folderOf(release).resolve(name() + ".zip");
    }

    private String name() {
        return ending.name().toLowerCase(Locale.ROOT);
    }
}

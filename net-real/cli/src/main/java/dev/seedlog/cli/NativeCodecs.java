package dev.seedlog.cli;

import com.github.luben.zstd.util.Native;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Compression;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the native compression libraries when a node starts, so that an operator learns of a failure before a client.
 *
 * <p>The libraries are unpacked from their jars. By default they use {@code java.io.tmpdir}, which a hardened host
 * mounts read-only or with {@code noexec}. This class tries private directories in several places instead. It finds a
 * working directory with zstd, whose loader can be retried and which has no Java implementation. Snappy then uses the
 * same directory. LZ4 supports only {@code java.io.tmpdir}, and falls back to its Java implementation.
 */
final class NativeCodecs {

    private static final Logger LOG = LoggerFactory.getLogger(NativeCodecs.class);
    private static final String ZSTD_DIRECTORY = "ZstdTempFolder";
    private static final String SNAPPY_DIRECTORY = "org.xerial.snappy.tempdir";

    private NativeCodecs() {
    }

    /** Loads every codec, and warns about each codec that is unavailable. */
    static CodecInstances load(NodeConfig config) {
        CodecInstances codecs = CodecInstances.fastest();
        List<Path> logDirs = Stream.concat(config.logDirs().stream(), Stream.of(config.metadataLogDir()))
                .map(directory -> resolve(Path.of(directory))).toList();
        List<Path> parents = candidates(logDirs);
        loadInPrivateDirectory(parents, logDirs, directory -> {
            Native.load(directory.toFile());
            loadSnappy(codecs, directory);
        });
        for (Compression compression : Compression.values()) {
            String failure = codecs.tryLoad(compression);
            if (failure != null) {
                LOG.warn("Failed to load the {} library. This node rejects batches that need it, and cannot compact"
                        + " logs that contain such batches. Set -Djava.io.tmpdir in SEEDLOG_OPTS to a writable"
                        + " directory that is not mounted with noexec, and restart the node. Tried {}: {}",
                        compression.configName(), parents, failure);
            }
        }
        return codecs;
    }

    private static List<Path> candidates(List<Path> logDirs) {
        List<Path> parents = new ArrayList<>();
        Stream.of(System.getProperty(ZSTD_DIRECTORY), System.getProperty("java.io.tmpdir"),
                System.getenv("XDG_RUNTIME_DIR"), "/var/tmp", "/dev/shm", System.getProperty("user.home"))
                .filter(Objects::nonNull).map(File::new).filter(File::isDirectory).map(File::toPath)
                .forEach(parents::add);
        logDirs.stream().map(Path::getParent).filter(Objects::nonNull).forEach(parents::add);
        return parents.stream().distinct().toList();
    }

    private static void loadSnappy(CodecInstances codecs, Path directory) {
        if (System.getProperty(SNAPPY_DIRECTORY) == null) {
            System.setProperty(SNAPPY_DIRECTORY, directory.toString());
            codecs.tryLoad(Compression.SNAPPY);
            System.clearProperty(SNAPPY_DIRECTORY);
        }
    }

    /**
     * Calls a loader with a new private directory in each parent, until the loader throws no {@link LinkageError}. The
     * directories are deleted again. Parents within a log directory are skipped, because Kafka does not start if a log
     * directory contains an unknown directory, which a crash could leave behind.
     */
    static void loadInPrivateDirectory(List<Path> parents, List<Path> logDirs, Consumer<Path> loader) {
        for (Path parent : parents) {
            if (logDirs.stream().noneMatch(resolve(parent)::startsWith) && tryLoad(parent, loader)) {
                return;
            }
        }
    }

    private static boolean tryLoad(Path parent, Consumer<Path> loader) {
        try {
            Path directory = Files.createTempDirectory(parent, "seedlog-codecs-");
            try {
                loader.accept(directory);
                return true;
            } finally {
                delete(directory.toFile());
            }
        } catch (IOException | LinkageError e) {
            LOG.info("Failed to load the compression libraries from a directory in {}: {}", parent,
                    e.toString().lines().findFirst().orElseThrow());
            return false;
        }
    }

    /** A loaded library no longer needs its file. Windows refuses to delete the file, which is harmless. */
    private static void delete(File file) {
        for (File child : Objects.requireNonNullElse(file.listFiles(), new File[0])) {
            delete(child);
        }
        if (!file.delete()) {
            LOG.debug("Failed to delete {}", file);
        }
    }

    /** Follows symbolic links, if the path exists. */
    private static Path resolve(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path.toAbsolutePath().normalize();
        }
    }
}

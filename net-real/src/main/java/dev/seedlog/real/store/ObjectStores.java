package dev.seedlog.real.store;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.base.HelperThreads;
import dev.seedlog.real.disk.FileAccess;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's object store clients and the threads that run their blocking requests. Reads, uploads and other writes
 * have separate threads, so that slow requests of one kind do not delay the others. Threads only exist while there are
 * requests.
 */
public final class ObjectStores {
    private static final String FILE_SCHEME = "file://";
    private static final int READ_THREADS = 16;
    private static final int UPLOAD_THREADS = 8;
    private static final int WRITE_THREADS = 8;
    /** A store that hangs must not delay a shutdown for long. */
    private static final long STOP_WAIT_MS = 1_000;

    private final FileAccess fileAccess;
    private final ThreadPoolExecutor reads;
    private final ThreadPoolExecutor uploads;
    private final ThreadPoolExecutor writes;
    private final Map<String, DirectoryStore> directories = new ConcurrentHashMap<>();
    private final ReadArrays readArrays = new ReadArrays(READ_THREADS);
    private volatile @Nullable S3Provider s3;

    public ObjectStores(String nodeName, FileAccess fileAccess) {
        this.fileAccess = fileAccess;
        this.reads = HelperThreads.pool(nodeName + "-store-read", READ_THREADS);
        this.uploads = HelperThreads.pool(nodeName + "-store-upload", UPLOAD_THREADS);
        this.writes = HelperThreads.pool(nodeName + "-store-write", WRITE_THREADS);
    }

    ThreadPoolExecutor reads() {
        return reads;
    }

    ReadArrays readArrays() {
        return readArrays;
    }

    ThreadPoolExecutor uploads() {
        return uploads;
    }

    ThreadPoolExecutor writes() {
        return writes;
    }

    /** Opens the object store at a location. Called on a helper thread. */
    BlockingStore open(ObjectStoreConfig config) {
        if (config.url().startsWith(FILE_SCHEME + "/")) {
            // Unlike Path, File accepts the slash before the drive letter in file:///C:/data.
            return directories.computeIfAbsent(config.url(),
                    url -> new DirectoryStore(new File(url.substring(FILE_SCHEME.length())).toPath(), fileAccess));
        }
        if (!config.url().startsWith("s3://")) {
            throw new StoreException(StoreError.Kind.REJECTED, "the location must start with s3:// or file:///");
        }
        S3Provider provider = s3Provider();
        // The SDK looks for its services, such as the HTTP client for STS, with this loader.
        Thread.currentThread().setContextClassLoader(provider.getClass().getClassLoader());
        return provider.open(config);
    }

    private synchronized S3Provider s3Provider() {
        S3Provider provider = s3;
        if (provider == null) {
            provider = S3Module.newProvider();
            s3 = provider;
        }
        return provider;
    }

    /**
     * Drops the queued requests and interrupts the running ones. It waits up to two seconds for those that write, so
     * that a caller can then delete a store's directory.
     */
    public void stop() {
        for (ThreadPoolExecutor threads : List.of(reads, uploads, writes)) {
            threads.shutdownNow();
        }
        S3Provider provider = s3;
        if (provider != null) {
            provider.close();
        }
        try {
            uploads.awaitTermination(STOP_WAIT_MS, TimeUnit.MILLISECONDS);
            writes.awaitTermination(STOP_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package dev.seedlog.real.store;

import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.PutCondition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The blocking counterpart of {@link dev.seedlog.env.store.ObjectStore}. Callers must pass valid keys and prefixes.
 * Methods are called concurrently from several threads, throw {@link StoreException} on failure, and are interrupted on
 * timeout.
 */
public interface BlockingStore {
    /**
     * The maximum number of bytes to pass to a file or socket in one call. The JDK copies them to a direct buffer,
     * which it allocates again for each call above {@code jdk.nio.maxCachedBufferSize}.
     */
    int MAX_IO_BYTES = 64 * 1024;

    /** Returns the new version. */
    String put(String key, ByteBuffer content, PutCondition condition);

    Upload upload(String key);

    void abortUploads(String prefix);

    /** Reads a range into an array that the allocator returns for its size. That array may be longer. */
    Range get(String key, long position, int maxBytes, IntFunction<byte[]> allocator);

    List<ListedObject> list(String prefix, String afterKey);

    void delete(String key);

    /** The result of a read: the first {@code sizeBytes} bytes of the array, and the object's version. */
    record Range(byte[] array, int sizeBytes, String version) {
    }

    /** The blocking form of {@link dev.seedlog.env.store.ObjectUpload}. One thread calls it at a time. */
    interface Upload {
        void append(ByteBuffer part);

        void complete(ByteBuffer lastPart);

        void abort();
    }
}

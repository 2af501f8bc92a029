package dev.seedlog.real.store;

import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.PutCondition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The requests of an {@link dev.seedlog.env.store.ObjectStore} as blocking calls, for valid keys and prefixes. Several
 * threads call it at once. A call throws a {@link StoreException} if it fails, and is interrupted at its timeout.
 */
public interface BlockingStore {
    /**
     * The most bytes to pass to a file or socket at once. The JDK copies them to a direct buffer, which it allocates
     * anew for each call above {@code jdk.nio.maxCachedBufferSize}.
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

    /** The bytes at the beginning of an array, and the version of their object. */
    record Range(byte[] array, int sizeBytes, String version) {
    }

    /** The blocking form of {@link dev.seedlog.env.store.ObjectUpload}. One thread calls it at a time. */
    interface Upload {
        void append(ByteBuffer part);

        void complete(ByteBuffer lastPart);

        void abort();
    }
}

package dev.seedlog.env.store;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.ObjectStoreConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The objects below one location of a store, such as a prefix in an S3 bucket. Keys are relative to the location. They
 * consist of letters, digits, {@code .}, {@code _} and {@code -}, with {@code /} between their parts. A request for
 * another key is rejected, and listings leave such objects out ({@link ObjectKeys}). No key may be the folder of
 * another.
 *
 * <p>No call blocks. Each result arrives exactly once, in a later turn of the calling shard; a request that gets no
 * response fails after {@link ObjectStoreConfig#timeoutMs()}. Reads and listings see all writes that have succeeded.
 *
 * <p>A write that fails with {@link StoreError.Kind#UNAVAILABLE} may have taken effect, or may still do so much later.
 * No request is repeated by the store: the caller decides.
 */
public interface ObjectStore {
    /** The number of objects in a full page of {@link #list}, as in S3. */
    int MAX_PAGE_OBJECTS = 1_000;

    /** The location as a URL without a trailing slash and without secrets, for messages. */
    String url();

    /**
     * Creates or replaces an object atomically.
     *
     * @param content bytes that must never change afterwards
     * @param done gets the new version, or {@link StoreError.Kind#CONDITION_FAILED}
     */
    void put(String key, BufferSlice content, PutCondition condition, StoreDone<String> done);

    /** Begins an object that is too large for memory. Nothing is sent before its first part. */
    ObjectUpload upload(String key);

    /** The smallest size of a part of an upload, except for its last part. */
    int minPartBytes();

    /** Discards the parts of all unfinished uploads whose keys begin with the prefix. These uploads then fail. */
    void abortUploads(String prefix, StoreDone<@Nullable Void> done);

    /**
     * Reads a range of an object. The result is shorter only at the end of the object, and empty after it.
     *
     * @param maxBytes at least 1. Memory is only allocated for the bytes that exist
     * @param done gets the bytes, or {@link StoreError.Kind#NOT_FOUND}
     */
    void get(String key, long position, int maxBytes, StoreDone<ObjectContent> done);

    /**
     * Like {@link #get}, but the bytes are only valid during the callback, so that the store can reuse their memory.
     */
    default void read(String key, long position, int maxBytes, StoreDone<BufferSlice> done) {
        get(key, position, maxBytes,
                StoreDone.of(content -> done.onSuccess(BufferSlice.of(content.bytes())), done::onFailure));
    }

    /**
     * Lists objects. Those of one folder are in the order of their keys. The order of folders depends on the store:
     * SeaweedFS has {@code a/x} before {@code a-b/x}, and S3 after it.
     *
     * @param prefix the beginning of the keys: empty, or ending with a slash
     * @param afterKey the last key of the previous page; empty for the first page
     * @param done gets a page, which is the last one if it has fewer than {@link #MAX_PAGE_OBJECTS} objects
     */
    void list(String prefix, String afterKey, StoreDone<List<ListedObject>> done);

    /** Deletes an object. It succeeds if the object does not exist. */
    void delete(String key, StoreDone<@Nullable Void> done);
}

package dev.seedlog.env.store;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An asynchronous client for the objects under one base location, such as a prefix in an S3 bucket. Keys are relative
 * to that location. A key consists of parts separated by {@code /}, and each part consists of letters, digits,
 * {@code .}, {@code _} and {@code -}. Requests for invalid keys are rejected, and listings omit objects with invalid
 * keys ({@link ObjectKeys}). A key must not be a parent folder of another key.
 *
 * <p>No call blocks. Each result is delivered exactly once, in a later event loop iteration of the calling shard. A
 * request that gets no response fails after {@link ObjectStoreConfig#timeoutMs()}. Reads and listings see all writes
 * that have succeeded.
 *
 * <p>A write that fails with {@link StoreError.Kind#UNAVAILABLE} may have taken effect, or may still take effect much
 * later. Retries are up to the caller, except that an implementation may resend a request once if its connection
 * breaks. The result then describes only the second attempt. A conditional write is never resent.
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

    /** Starts a multipart upload for an object that is too large for memory. Nothing is sent before the first part. */
    ObjectUpload upload(String key);

    /** The smallest size of a part of an upload, except for its last part. */
    int minPartBytes();

    /** Discards the parts of all unfinished uploads whose keys start with the prefix. These uploads then fail. */
    void abortUploads(String prefix, StoreDone<@Nullable Void> done);

    /**
     * Reads a range of an object. The result is shorter only at the end of the object, and empty after it.
     *
     * @param maxBytes at least 1. Memory is only allocated for the bytes that exist
     * @param done gets the bytes, or {@link StoreError.Kind#NOT_FOUND}
     */
    void get(String key, long position, int maxBytes, StoreDone<ObjectContent> done);

    /** Like {@link #get}, but the bytes are only valid during the callback, so that their memory can be reused. */
    default void read(String key, long position, int maxBytes, StoreDone<BufferSlice> done) {
        get(key, position, maxBytes,
                StoreDone.of(content -> done.onSuccess(BufferSlice.of(content.bytes())), done::onFailure));
    }

    /**
     * Lists objects. The objects within a folder are sorted by key. The order of folders depends on the object store:
     * SeaweedFS has {@code a/x} before {@code a-b/x}, and S3 after it.
     *
     * @param prefix the key prefix: empty, or ending with a slash
     * @param afterKey the last key of the previous page; empty for the first page
     * @param done gets a page, which is the last one if it has fewer than {@link #MAX_PAGE_OBJECTS} objects
     */
    void list(String prefix, String afterKey, StoreDone<List<ListedObject>> done);

    /** Deletes an object. It succeeds if the object does not exist. */
    void delete(String key, StoreDone<@Nullable Void> done);
}

package dev.seedlog.env.contract;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.ObjectUpload;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Sends requests to an object store from a shard, for a test that runs outside of it. */
public final class StoreClient {

    private final TestWorld world;
    private final Script shard;
    private final ObjectStore store;

    /** A client of one location. */
    public StoreClient(TestWorld world, Script shard, ObjectStoreConfig config) {
        this.world = world;
        this.shard = shard;
        AtomicReference<ObjectStore> opened = new AtomicReference<>();
        shard.submit(env -> opened.set(env.network().objectStore(config)));
        world.runUntil("the store is open", () -> opened.get() != null);
        this.store = opened.get();
    }

    /** A request. It checks that it gets one result, in a later turn. */
    public final class Request<T> implements StoreDone<T> {
        private long sentInTurn;
        private T value;
        private StoreError error;
        private volatile boolean isDone;

        @Override
        public void onSuccess(T result) {
            value = result;
            finish();
        }

        @Override
        public void onFailure(StoreError failure) {
            error = failure;
            finish();
        }

        private void finish() {
            assertTrue(!isDone && shard.turn() > sentInTurn, "a second result, or one in the turn of the request");
            isDone = true;
        }

        /** Whether the result has arrived. */
        public boolean isDone() {
            return isDone;
        }

        /** Waits for the result, and returns whether it is a success. */
        public boolean succeeds() {
            world.runUntil("the request has a result", this::isDone);
            return error == null;
        }

        /** Waits for a success. */
        public T value() {
            succeeds();
            assertNull(error);
            return value;
        }

        /** Waits for a failure. */
        public StoreError error() {
            succeeds();
            assertNotNull(error, "the request has succeeded");
            return error;
        }
    }

    private <T> Request<T> send(Consumer<StoreDone<T>> call) {
        Request<T> request = new Request<>();
        shard.submit(env -> {
            request.sentInTurn = shard.turn();
            call.accept(request);
        });
        return request;
    }

    public ObjectStore store() {
        return store;
    }

    public Request<String> put(String key, byte[] content) {
        return put(key, content, PutCondition.NONE);
    }

    public Request<String> put(String key, byte[] content, PutCondition condition) {
        return put(key, BufferSlice.of(content), condition);
    }

    public Request<String> put(String key, BufferSlice content, PutCondition condition) {
        return send(done -> store.put(key, content, condition, done));
    }

    public Request<ObjectContent> get(String key) {
        return get(key, 0, Integer.MAX_VALUE);
    }

    public Request<ObjectContent> get(String key, long position, int maxBytes) {
        return send(done -> store.get(key, position, maxBytes, done));
    }

    /** Copies the bytes, because the object store client still owns the buffer. */
    public Request<byte[]> read(String key, long position, int maxBytes) {
        return send(done -> store.read(key, position, maxBytes,
                StoreDone.of(bytes -> done.onSuccess(bytes.toByteArray()), done::onFailure)));
    }

    public Request<List<ListedObject>> list(String prefix, String afterKey) {
        return send(done -> store.list(prefix, afterKey, done));
    }

    /** The keys of the first page of a listing. */
    public List<String> keys(String prefix, String afterKey) {
        return list(prefix, afterKey).value().stream().map(ListedObject::key).toList();
    }

    public Request<Void> delete(String key) {
        return send(done -> store.delete(key, done));
    }

    /** Begins an upload, and waits until it has a first part of the smallest size. */
    public ObjectUpload uploadWithPart(String key) {
        ObjectUpload upload = store.upload(key);
        append(upload, new byte[store.minPartBytes()]).value();
        return upload;
    }

    public Request<Void> append(ObjectUpload upload, byte[] part) {
        return send(done -> upload.append(BufferSlice.of(part), done));
    }

    public Request<Void> complete(ObjectUpload upload, byte[] lastPart) {
        return send(done -> upload.complete(BufferSlice.of(lastPart), done));
    }

    public void abort(ObjectUpload upload) {
        shard.submit(env -> upload.abort());
    }

    public Request<Void> abortUploads(String prefix) {
        return send(done -> store.abortUploads(prefix, done));
    }
}

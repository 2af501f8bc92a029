package dev.seedlog.real.store;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.Timers;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.ObjectKeys;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.ObjectUpload;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.real.base.Inbox;
import dev.seedlog.real.base.NioViews;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives one shard asynchronous access to an object store location. Results are delivered in the network phase of the
 * shard's event loop.
 */
public final class RealObjectStore implements ObjectStore {
    /** The limit of S3. A directory has it too, so that both get the same requests. */
    private static final int MIN_PART_BYTES = 5 * 1024 * 1024;

    private final ObjectStores stores;
    private final ObjectStoreConfig config;
    private final Inbox inbox;
    private final Timers timers;

    public RealObjectStore(ObjectStores stores, ObjectStoreConfig config, Inbox inbox, Timers timers) {
        this.stores = stores;
        this.config = config;
        this.inbox = inbox;
        this.timers = timers;
    }

    @Override
    public String url() {
        return config.url();
    }

    @Override
    public int minPartBytes() {
        return MIN_PART_BYTES;
    }

    @Override
    public void put(String key, BufferSlice content, PutCondition condition, StoreDone<String> done) {
        ByteBuffer bytes = viewOf(content);
        send(stores.writes(), key, ObjectKeys.isValid(key), done, store -> store.put(key, bytes, condition));
    }

    @Override
    public ObjectUpload upload(String key) {
        return new Upload(key);
    }

    @Override
    public void abortUploads(String prefix, StoreDone<@Nullable Void> done) {
        sendCommand(stores.writes(), prefix, ObjectKeys.isValidPrefix(prefix), done,
                store -> store.abortUploads(prefix));
    }

    @Override
    public void get(String key, long position, int maxBytes, StoreDone<ObjectContent> done) {
        send(stores.reads(), key, ObjectKeys.isValid(key), done, store -> {
            BlockingStore.Range range = store.get(key, position, maxBytes, byte[]::new);
            return new ObjectContent(range.array(), range.version());
        });
    }

    @Override
    public void read(String key, long position, int maxBytes, StoreDone<BufferSlice> done) {
        ReadArrays arrays = stores.readArrays();
        StoreDone<BlockingStore.Range> lend = StoreDone.of(range -> {
            done.onSuccess(BufferSlice.of(range.array()).slice(0, range.sizeBytes()));
            arrays.release(range.array());
        }, done::onFailure);
        send(stores.reads(), key, ObjectKeys.isValid(key), lend,
                store -> store.get(key, position, maxBytes, arrays::acquire));
    }

    @Override
    public void list(String prefix, String afterKey, StoreDone<List<ListedObject>> done) {
        send(stores.reads(), prefix, ObjectKeys.isValidPrefix(prefix), done, store -> store.list(prefix, afterKey));
    }

    @Override
    public void delete(String key, StoreDone<@Nullable Void> done) {
        sendCommand(stores.writes(), key, ObjectKeys.isValid(key), done, store -> store.delete(key));
    }

    private static ByteBuffer viewOf(BufferSlice slice) {
        return new NioViews().put(0, slice.buffer(), slice.offset(), slice.lengthBytes());
    }

    private void sendCommand(ThreadPoolExecutor threads, String key, boolean isValid, StoreDone<@Nullable Void> done,
            Consumer<BlockingStore> call) {
        send(threads, key, isValid, StoreDone.withoutResult(done), store -> {
            call.accept(store);
            return true;
        });
    }

    private <T> void send(ThreadPoolExecutor threads, String key, boolean isValid, StoreDone<T> done,
            Function<BlockingStore, T> call) {
        String url = config.url() + "/" + key;
        if (isValid) {
            new StoreRequest<>(url, config.timeoutMs(), threads, inbox, timers, () -> call.apply(stores.open(config)),
                    done).start();
        } else {
            inbox.post(() -> done.onFailure(ObjectKeys.invalid(url)));
        }
    }

    /**
     * An upload whose calls are mutually exclusive, because an abort may run before or during a previously submitted
     * part upload.
     */
    private final class Upload implements ObjectUpload {
        private final String key;
        private boolean isUsed;
        private BlockingStore.@Nullable Upload opened;
        private boolean isAborted;

        private Upload(String key) {
            this.key = key;
        }

        @Override
        public void append(BufferSlice part, StoreDone<@Nullable Void> done) {
            ByteBuffer bytes = viewOf(part);
            sendStep(done, store -> runPart(store, upload -> upload.append(bytes)));
        }

        @Override
        public void complete(BufferSlice lastPart, StoreDone<@Nullable Void> done) {
            ByteBuffer bytes = viewOf(lastPart);
            sendStep(done, store -> runPart(store, upload -> upload.complete(bytes)));
        }

        @Override
        public void abort() {
            if (isUsed) {
                sendStep(StoreDone.<@Nullable Void>of(nothing -> {}, error -> {}), store -> runAbort());
            }
        }

        private void sendStep(StoreDone<@Nullable Void> done, Consumer<BlockingStore> call) {
            isUsed = true;
            sendCommand(stores.uploads(), key, ObjectKeys.isValid(key), done, call);
        }

        private synchronized void runPart(BlockingStore store, Consumer<BlockingStore.Upload> call) {
            if (isAborted) {
                throw StoreException.aborted();
            }
            if (opened == null) {
                opened = store.upload(key);
            }
            call.accept(opened);
        }

        private synchronized void runAbort() {
            isAborted = true;
            if (opened != null) {
                opened.abort();
            }
        }
    }
}

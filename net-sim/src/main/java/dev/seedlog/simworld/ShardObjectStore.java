package dev.seedlog.simworld;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.ObjectKeys;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.ObjectUpload;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.simworld.store.SimObjectStore.RequestKind;
import dev.seedlog.simworld.store.SimObjectStore.StoredObject;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives one shard access to a location in the simulated object store. Data is copied only when a write takes effect, so
 * a program that modifies its buffer before then writes a corrupt object.
 */
final class ShardObjectStore implements ObjectStore {
    private final SimObjectStore store;
    private final NetworkIo io;
    private final ObjectStoreConfig config;
    private final String node;

    ShardObjectStore(SimObjectStore store, NetworkIo io, ObjectStoreConfig config) {
        this.store = store;
        this.io = io;
        this.config = config;
        this.node = io.process().name();
    }

    @Override
    public String url() {
        return config.url();
    }

    @Override
    public int minPartBytes() {
        return SimObjectStore.MIN_PART_BYTES;
    }

    @Override
    public void put(String key, BufferSlice content, PutCondition condition, StoreDone<String> done) {
        send(RequestKind.PUT, key, done, exchange -> {
            if (holds(condition, exchange.view().find(exchange.url()))
                    || exchange.isHitBy(StoreFault.IGNORED_CONDITION)) {
                exchange.succeed(exchange.view().writeFor(node, exchange.url(), content.toByteArray()));
            } else {
                exchange.fail(StoreError.Kind.CONDITION_FAILED, "the object is not in the expected state");
            }
        });
    }

    private static boolean holds(PutCondition condition, @Nullable StoredObject object) {
        return switch (condition.kind()) {
            case NONE -> true;
            case IF_ABSENT -> object == null;
            case IF_VERSION -> object != null && object.version().equals(condition.version());
        };
    }

    @Override
    public ObjectUpload upload(String key) {
        return new Upload(key);
    }

    @Override
    public void abortUploads(String prefix, StoreDone<@Nullable Void> done) {
        send(RequestKind.ABORT, prefix, StoreDone.withoutResult(done), exchange -> {
            exchange.view().abortUploads(exchange.url());
            exchange.succeed(true);
        });
    }

    @Override
    public void get(String key, long position, int maxBytes, StoreDone<ObjectContent> done) {
        if (position < 0 || maxBytes < 1) {
            throw new IllegalArgumentException("cannot get " + maxBytes + " bytes at " + position + " of " + key);
        }
        send(RequestKind.GET, key, done, exchange -> {
            StoredObject object = exchange.view().find(exchange.url());
            if (object == null) {
                exchange.fail(StoreError.Kind.NOT_FOUND, "there is no such object");
                return;
            }
            int from = (int) Math.min(position, object.content().length);
            int to = from + Math.min(maxBytes, object.content().length - from);
            byte[] range = Arrays.copyOfRange(object.content(), from, to);
            exchange.succeed(new ObjectContent(range.length == 0 ? range : corrupt(range, exchange), object.version()));
        });
    }

    /** Overwrites the bytes after the callback, as the next read of a real store would. */
    @Override
    public void read(String key, long position, int maxBytes, StoreDone<BufferSlice> done) {
        get(key, position, maxBytes, StoreDone.of(content -> {
            done.onSuccess(BufferSlice.of(content.bytes()));
            Arrays.fill(content.bytes(), (byte) -1);
        }, done::onFailure));
    }

    private byte[] corrupt(byte[] range, StoreExchange<ObjectContent> exchange) {
        if (exchange.isHitBy(StoreFault.SHORT_READ)) {
            return Arrays.copyOf(range, store.random().nextInt(range.length));
        }
        if (exchange.isHitBy(StoreFault.FLIPPED_BIT)) {
            range[store.random().nextInt(range.length)] ^= (byte) (1 << store.random().nextInt(Byte.SIZE));
        }
        return range;
    }

    @Override
    public void list(String prefix, String afterKey, StoreDone<List<ListedObject>> done) {
        int keyStart = urlOf("").length();
        send(RequestKind.LIST, prefix, done, exchange -> exchange.succeed(exchange.view()
                .below(exchange.url(), urlOf(afterKey))
                .map(entry -> new ListedObject(entry.getKey().substring(keyStart), entry.getValue().content().length))
                .filter(object -> ObjectKeys.isValid(object.key())).limit(MAX_PAGE_OBJECTS).toList()));
    }

    @Override
    public void delete(String key, StoreDone<@Nullable Void> done) {
        send(RequestKind.DELETE, key, StoreDone.withoutResult(done), exchange -> {
            exchange.view().deleteFor(node, exchange.url());
            exchange.succeed(true);
        });
    }

    private String urlOf(String key) {
        return config.url() + "/" + key;
    }

    private <T> void send(RequestKind kind, String keyOrPrefix, StoreDone<T> done,
            Consumer<StoreExchange<T>> serve) {
        String url = urlOf(keyOrPrefix);
        boolean isPrefix = kind == RequestKind.LIST || kind == RequestKind.ABORT;
        if (isPrefix ? ObjectKeys.isValidPrefix(keyOrPrefix) : ObjectKeys.isValid(keyOrPrefix)) {
            new StoreExchange<T>(store, io, kind, url, done).send(config.timeoutMs(), serve);
        } else {
            io.addOutput(() -> io.addInput(() -> done.onFailure(ObjectKeys.invalid(url))));
        }
    }

    /** An upload that throws if its caller breaks the rules of {@link ObjectUpload}. */
    private final class Upload implements ObjectUpload {
        private final String key;
        private final SimObjectStore.Parts parts;
        private boolean hasParts;
        private boolean canSend = true;
        private boolean isAborted;

        private Upload(String key) {
            this.key = key;
            this.parts = new SimObjectStore.Parts(urlOf(key));
        }

        @Override
        public void append(BufferSlice part, StoreDone<@Nullable Void> done) {
            begin(part, minPartBytes());
            hasParts = true;
            sendPart(RequestKind.PART, part, StoreDone.of(result -> {
                canSend = !isAborted;
                StoreDone.withoutResult(done).onSuccess(result);
            }, done::onFailure));
        }

        @Override
        public void complete(BufferSlice lastPart, StoreDone<@Nullable Void> done) {
            begin(lastPart, 1);
            if (hasParts) {
                sendPart(RequestKind.COMPLETE, lastPart, StoreDone.withoutResult(done));
            } else {
                put(key, lastPart, PutCondition.NONE, StoreDone.withoutResult(done));
            }
        }

        private void begin(BufferSlice part, int minBytes) {
            if (!canSend) {
                throw new IllegalStateException("the upload of " + key + " has a pending part, or has ended");
            }
            if (part.lengthBytes() < minBytes) {
                throw new IllegalArgumentException("a part of " + key + " has only " + part.lengthBytes() + " bytes");
            }
            canSend = false;
        }

        private void sendPart(RequestKind kind, BufferSlice part, StoreDone<Boolean> done) {
            send(kind, key, done, exchange -> {
                if (!exchange.view().addPart(parts, part.toByteArray())) {
                    exchange.fail(StoreError.Kind.NOT_FOUND, "the upload was aborted");
                    return;
                }
                if (kind == RequestKind.COMPLETE) {
                    exchange.view().completeFor(node, parts);
                }
                exchange.succeed(true);
            });
        }

        @Override
        public void abort() {
            canSend = false;
            isAborted = true;
            if (hasParts) {
                send(RequestKind.ABORT, key, StoreDone.of(result -> {}, error -> {}), exchange -> {
                    exchange.view().abort(parts);
                    exchange.succeed(true);
                });
            }
        }
    }
}

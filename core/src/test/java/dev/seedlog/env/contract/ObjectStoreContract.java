package dev.seedlog.env.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.contract.StoreClient.Request;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.ObjectUpload;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract of {@code ObjectStore}: in the simulator, in a directory and in S3. */
public abstract class ObjectStoreContract extends WorldTest {

    protected static final byte[] ONE = pattern(100, 1);
    protected static final byte[] TWO = pattern(100, 2);

    private ObjectStoreConfig config;
    private Script shard;
    private StoreClient client;

    /** An empty location that all nodes can reach. It may be in the directory. */
    protected abstract ObjectStoreConfig newLocation(String scratchDirectory);

    /** The number of unfinished uploads at the location. */
    protected abstract int unfinishedUploads();

    @BeforeEach
    final void startNode() {
        ContractNode node = world().node();
        config = newLocation(node.scratchDirectory());
        shard = startScript(node);
        client = clientOf(config);
    }

    protected final ObjectStoreConfig config() {
        return config;
    }

    protected final StoreClient client() {
        return client;
    }

    /** A client of another location, on the same shard. */
    protected final StoreClient clientOf(ObjectStoreConfig location) {
        return new StoreClient(world(), shard, location);
    }

    protected static void assertFails(StoreError.Kind kind, Request<?> request) {
        assertEquals(kind, request.error().kind(), request.error().toString());
    }

    private void assertContent(byte[] expected, String key) {
        assertArrayEquals(expected, client.get(key).value().bytes());
    }

    @Test
    void aGetReturnsTheContentAndVersionOfTheLastPut() {
        String first = client.put("a/b.c", ONE).value();
        String second = client.put("a/b.c", TWO).value();
        ObjectContent content = client.get("a/b.c").value();
        assertArrayEquals(TWO, content.bytes());
        assertEquals(second, content.version());
        assertNotEquals(first, second);
    }

    @Test
    void aPutTakesASliceOfAnyBuffer() {
        for (ByteBuffer memory : List.of(ByteBuffer.allocate(100), ByteBuffer.allocateDirect(100))) {
            UnsafeBuffer buffer = new UnsafeBuffer(memory.put(ONE), 10, 80);
            client.put("a", new BufferSlice(buffer, 5, 20), PutCondition.NONE).value();
            assertContent(Arrays.copyOfRange(ONE, 15, 35), "a");
        }
    }

    @Test
    void anObjectCanBeEmpty() {
        String version = client.put("a", new byte[0]).value();
        assertContent(new byte[0], "a");
        assertEquals(version, client.get("a").value().version());
        assertEquals(List.of(new ListedObject("a", 0)), client.list("", "").value());
    }

    @Test
    void aRangeEndsWithTheObject() {
        client.put("a", ONE).value();
        assertArrayEquals(Arrays.copyOfRange(ONE, 10, 30), client.get("a", 10, 20).value().bytes());
        assertArrayEquals(Arrays.copyOfRange(ONE, 99, 100), client.get("a", 99, Integer.MAX_VALUE).value().bytes());
        assertEquals(0, client.get("a", 100, 1).value().bytes().length);
        assertEquals(0, client.get("a", 1L << 40, 1).value().bytes().length);
    }

    @Test
    void readsThatReuseMemoryHaveTheirOwnBytes() {
        byte[] large = new byte[700_000];
        new Random(1).nextBytes(large);
        client.put("a", large).value();
        for (int position : List.of(0, 300_001, 699_990, 700_000)) {
            assertArrayEquals(Arrays.copyOfRange(large, position, Math.min(large.length, position + 500_000)),
                    client.read("a", position, 500_000).value());
        }
        assertFails(StoreError.Kind.NOT_FOUND, client.read("b", 0, 1));
    }

    @Test
    void aMissingObjectIsNotFound() {
        assertFails(StoreError.Kind.NOT_FOUND, client.get("a/b"));
        assertEquals(List.of(), client.keys("", ""));
        client.delete("a/b").value();
        client.put("a/b", ONE).value();
        assertFails(StoreError.Kind.NOT_FOUND, client.get("a/c"));
        client.delete("a/b").value();
        assertFails(StoreError.Kind.NOT_FOUND, client.get("a/b"));
        assertEquals(config.url() + "/a/b", client.get("a/b").error().url());
        assertEquals(List.of(), client.keys("", ""));
    }

    @Test
    void aPutIfAbsentReplacesNothing() {
        client.put("a", ONE, PutCondition.IF_ABSENT).value();
        assertFails(StoreError.Kind.CONDITION_FAILED, client.put("a", TWO, PutCondition.IF_ABSENT));
        assertContent(ONE, "a");
        client.delete("a").value();
        client.put("a", TWO, PutCondition.IF_ABSENT).value();
    }

    @Test
    void aPutIfVersionReplacesOnlyThatVersion() {
        PutCondition first = PutCondition.ifVersion(client.put("a", ONE).value());
        PutCondition second = PutCondition.ifVersion(client.put("a", TWO, first).value());
        assertFails(StoreError.Kind.CONDITION_FAILED, client.put("a", pattern(100, 3), first));
        assertContent(TWO, "a");
        client.delete("a").value();
        assertFails(StoreError.Kind.CONDITION_FAILED, client.put("a", ONE, second));
        assertEquals(List.of(), client.keys("", ""));
        assertEquals(0, unfinishedUploads());
    }

    @Test
    void oneOfTheRacingWritersWins() {
        List<StoreClient> writers = List.of(client, new StoreClient(world(), startScript(world().node()), config));
        PutCondition condition = PutCondition.IF_ABSENT;
        for (int round = 0; round < 3; round++) {
            List<Request<String>> puts = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                puts.add(writers.get(i % 2).put("a/m", pattern(100, 8 * round + i), condition));
            }
            List<Request<String>> winners = puts.stream().filter(Request::succeeds).toList();
            assertEquals(1, winners.size());
            puts.stream().filter(put -> !put.succeeds())
                    .forEach(put -> assertFails(StoreError.Kind.CONDITION_FAILED, put));
            assertContent(pattern(100, 8 * round + puts.indexOf(winners.get(0))), "a/m");
            condition = PutCondition.ifVersion(winners.get(0).value());
        }
    }

    @Test
    void aListingContinuesAfterAnyOfItsKeys() {
        List<String> sorted = List.of("B", "a-1/x", "a.b", "a/b/c", "a/d", "a0", "ab/c");
        sorted.forEach(key -> client.put(key, ONE).value());
        List<String> keys = client.keys("", "");
        assertEquals(sorted, keys.stream().sorted().toList());
        assertEquals(List.of("B", "a.b", "a0"), keys.stream().filter(key -> !key.contains("/")).toList());
        assertEquals(List.of("a/b/c", "a/d"), client.keys("a/", ""));
        assertEquals(List.of(new ListedObject("a/d", 100)), client.list("a/", "a/b/c").value());
        assertEquals(List.of(), client.keys("c/", ""));
        for (int i = 0; i < keys.size(); i++) {
            assertEquals(keys.subList(i + 1, keys.size()), client.keys("", keys.get(i)));
        }
    }

    @Test
    void aLongListingHasPages() {
        List<String> keys = IntStream.rangeClosed(0, ObjectStore.MAX_PAGE_OBJECTS)
                .mapToObj(i -> "p/" + (100 + i / 100) + "/" + (10_000 + i)).toList();
        keys.stream().map(key -> client.put(key, ONE)).toList().forEach(Request::value);
        List<String> page = client.keys("p/", "");
        assertEquals(keys.subList(0, ObjectStore.MAX_PAGE_OBJECTS), page);
        assertEquals(keys.subList(page.size(), keys.size()), client.keys("p/", page.getLast()));
    }

    @Test
    void aLocationIsAPrefix() {
        StoreClient inner = clientOf(config.at(config.url() + "/in"));
        assertEquals(config.url() + "/in", inner.store().url());
        client.put("inside", ONE).value();
        String version = inner.put("a", TWO).value();
        assertEquals(List.of("a"), inner.keys("", ""));
        assertEquals(List.of("in/a", "inside"), client.keys("", ""));
        client.put("in/a", ONE, PutCondition.ifVersion(version)).value();
        ObjectUpload upload = inner.uploadWithPart("b");
        client.abortUploads("in/").value();
        assertFails(StoreError.Kind.NOT_FOUND, inner.complete(upload, ONE));
    }

    @Test
    void anInvalidKeyIsRejected() {
        for (String key : List.of("", "../a", "a/../../b", "/a", "a/", "a//b", "a/./b", "a b", "a~")) {
            assertFails(StoreError.Kind.REJECTED, client.put(key, ONE));
            assertFails(StoreError.Kind.REJECTED, client.get(key));
            assertFails(StoreError.Kind.REJECTED, client.delete(key));
            assertFails(StoreError.Kind.REJECTED, client.complete(client.store().upload(key), ONE));
        }
        assertFails(StoreError.Kind.REJECTED, client.list("../", ""));
        assertFails(StoreError.Kind.REJECTED, client.abortUploads("../"));
    }

    @Test
    void anUploadAppearsWithItsLastPart() {
        int partBytes = client.store().minPartBytes();
        byte[] content = pattern(2 * partBytes + 8, 3);
        ObjectUpload upload = client.store().upload("a/b");
        client.append(upload, Arrays.copyOfRange(content, 0, partBytes)).value();
        client.append(upload, Arrays.copyOfRange(content, partBytes, 2 * partBytes + 1)).value();
        assertFails(StoreError.Kind.NOT_FOUND, client.get("a/b"));
        assertEquals(List.of(), client.keys("", ""));
        assertEquals(1, unfinishedUploads());
        client.complete(upload, Arrays.copyOfRange(content, 2 * partBytes + 1, content.length)).value();
        assertContent(content, "a/b");
        assertEquals(0, unfinishedUploads());
        client.put("a/b", ONE, PutCondition.ifVersion(client.get("a/b").value().version())).value();
    }

    @Test
    void anUploadCanHaveOnePart() {
        client.complete(client.store().upload("a"), ONE).value();
        assertContent(ONE, "a");
    }

    @Test
    void anAbortedUploadLeavesNothing() {
        client.abort(client.store().upload("a"));
        client.abort(client.uploadWithPart("b"));
        ObjectUpload busy = client.store().upload("c");
        Request<Void> pending = client.append(busy, new byte[client.store().minPartBytes()]);
        client.abort(busy);
        pending.succeeds();
        world().runUntil("the parts are discarded", () -> unfinishedUploads() == 0);
        assertEquals(List.of(), client.keys("", ""));
    }

    @Test
    void theUploadsOfAnotherNodeAreAbortedByPrefix() {
        ObjectUpload appending = client.uploadWithPart("a/1");
        ObjectUpload completing = client.uploadWithPart("a/b/2");
        ObjectUpload other = client.uploadWithPart("ab/3");
        new StoreClient(world(), startScript(world().node()), config).abortUploads("a/").value();
        assertEquals(1, unfinishedUploads());
        assertFails(StoreError.Kind.NOT_FOUND, client.append(appending, new byte[client.store().minPartBytes()]));
        assertFails(StoreError.Kind.NOT_FOUND, client.complete(completing, ONE));
        client.complete(other, ONE).value();
        assertEquals(List.of("ab/3"), client.keys("", ""));
        client.abortUploads("").value();
    }
}

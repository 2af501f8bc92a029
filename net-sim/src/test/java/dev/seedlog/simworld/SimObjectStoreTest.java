package dev.seedlog.simworld;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.contract.ObjectStoreContract;
import dev.seedlog.env.contract.StoreClient;
import dev.seedlog.env.contract.StoreClient.Request;
import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.env.store.ObjectUpload;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.simworld.engine.StoreFault;
import dev.seedlog.simworld.store.SimObjectStore;
import dev.seedlog.simworld.store.StoreObserver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The contract of the simulator's store, and its faults. */
class SimObjectStoreTest extends ObjectStoreContract {

    private static final ObjectStoreConfig LOCATION = new ObjectStoreConfig("s3://b/p", "", "", "", "", 1_000);
    private static final String URL = "s3://b/p/a";
    private static final int ALWAYS = 1000;

    private final long seed = Long.getLong("seed", 7);
    private final SimWorld world = new SimWorld(seed, SimOptions.generated(new SeededRandom(seed)));
    private final SimObjectStore store = world.objectStore();

    @Override
    protected TestWorld newWorld() {
        return new ContractWorld(world);
    }

    @Override
    protected ObjectStoreConfig newLocation(String scratchDirectory) {
        return LOCATION;
    }

    @Override
    protected int unfinishedUploads() {
        return store.unfinishedUploads();
    }

    private void awaitWrites() {
        assertTrue(world.runUntil(() -> store.pendingWrites() == 0, 100 * Stages.SECOND));
    }

    private void assertWritesNothing(StoreFault fault, StoreError.Kind kind) {
        store.faults().set(fault, ALWAYS).atMost(1);
        assertFails(kind, client().put("a", ONE));
        assertEquals(1, store.hits(fault));
        assertEquals(List.of(), store.urls(""));
        store.clearFaults();
    }

    @Test
    void aRejectedPutWritesNothing() {
        assertWritesNothing(StoreFault.OUTAGE, StoreError.Kind.UNAVAILABLE);
        assertWritesNothing(StoreFault.THROTTLING, StoreError.Kind.THROTTLED);
        assertWritesNothing(StoreFault.REJECTION, StoreError.Kind.REJECTED);
        assertWritesNothing(StoreFault.FULL, StoreError.Kind.REJECTED);
        assertEquals(4, store.requests(SimObjectStore.RequestKind.PUT));
    }

    @Test
    void aFullStoreServesReadsAndDeletes() {
        store.write(URL, ONE);
        store.faults().set(StoreFault.FULL, ALWAYS);
        client().get("a").value();
        client().delete("a").value();
    }

    @Test
    void aFaultCanBeLimitedToAHostAndToUrls() {
        StoreClient other = new StoreClient(world(), startScript(world().node()), LOCATION);
        store.faults(world.nodes().get(0).host()).set(StoreFault.OUTAGE, ALWAYS).where(URL::equals);
        assertFails(StoreError.Kind.UNAVAILABLE, client().put("a", ONE));
        client().put("b", ONE).value();
        other.put("a", ONE).value();
    }

    @Test
    void aPutWithALostResponseTakesEffect() {
        store.faults().set(StoreFault.LOST_RESPONSE, ALWAYS);
        assertFails(StoreError.Kind.UNAVAILABLE, client().put("a", ONE));
        assertArrayEquals(ONE, store.read(URL));
    }

    @Test
    void aDelayCanExceedTheTimeout() {
        store.faults().set(StoreFault.DELAY, ALWAYS).maxDelay(1_000_000 * Stages.SECOND);
        assertFails(StoreError.Kind.UNAVAILABLE, client().get("a"));
    }

    @Test
    void theConditionOfALatePutIsEvaluatedWhenItArrives() {
        store.faults().set(StoreFault.LATE_WRITE, ALWAYS);
        assertFails(StoreError.Kind.UNAVAILABLE, client().put("a", ONE, PutCondition.IF_ABSENT));
        store.write(URL, TWO);
        assertEquals(1, store.pendingWrites());
        awaitWrites();
        assertArrayEquals(TWO, store.read(URL));
    }

    @Test
    void lateWritesOutliveTheirSenderAndAreObserved() {
        List<String> observed = new ArrayList<>();
        store.observe(new StoreObserver() {
            @Override
            public void onWritten(String node, String url, byte[] content) {
                observed.add(node + " wrote " + content.length + " bytes to " + url);
            }

            @Override
            public void onDeleted(String node, String url) {
                observed.add(node + " deleted " + url);
            }
        });
        store.write(URL, ONE);
        ObjectUpload upload = client().uploadWithPart("b");
        store.faults().set(StoreFault.LATE_WRITE, ALWAYS);
        List<Request<Void>> requests = List.of(client().complete(upload, ONE), client().delete("a"));
        world().runUntil("both are sent", () -> store.pendingWrites() == 2);
        world.nodes().get(0).kill();
        assertEquals(List.of(), observed);
        awaitWrites();
        assertEquals(List.of("host1 deleted " + URL, "host1 wrote 612 bytes to s3://b/p/b"),
                observed.stream().sorted().toList());
        assertFalse(requests.stream().anyMatch(Request::isDone));
    }

    @Test
    void aPausedProcessGetsItsResultAfterwards() {
        Request<String> put = client().put("a", ONE);
        world().runUntil("it is sent", () -> store.pendingWrites() == 1);
        world.nodes().get(0).pause();
        world.runFor(5 * Stages.SECOND);
        assertFalse(put.isDone());
        world.nodes().get(0).resume();
        put.value();
    }

    @Test
    void aCorruptReadLeavesTheObjectIntact() {
        store.write(URL, ONE);
        store.faults().set(StoreFault.FLIPPED_BIT, ALWAYS);
        assertNotEquals(-1, Arrays.mismatch(ONE, client().get("a").value().bytes()));
        store.faults().set(StoreFault.SHORT_READ, ALWAYS);
        assertTrue(client().get("a").value().bytes().length < ONE.length);
        store.clearFaults();
        assertArrayEquals(ONE, client().get("a").value().bytes());
    }

    @Test
    void aStoreCanIgnoreConditions() {
        store.faults().set(StoreFault.IGNORED_CONDITION, ALWAYS);
        client().put("a", ONE, PutCondition.IF_ABSENT).value();
        client().put("a", TWO, PutCondition.IF_ABSENT).value();
        assertEquals(1, store.hits(StoreFault.IGNORED_CONDITION));
    }

    @Test
    void aTestCanCorruptObjects() {
        String version = client().put("a", ONE).value();
        store.flipBit(URL, 7);
        assertEquals(7, Arrays.mismatch(ONE, client().get("a").value().bytes()));
        assertEquals(version, client().get("a").value().version());
        store.truncate(URL, 5);
        assertArrayEquals(Arrays.copyOf(ONE, 5), store.read(URL));
        store.delete(URL);
        assertNull(store.read(URL));
    }
}

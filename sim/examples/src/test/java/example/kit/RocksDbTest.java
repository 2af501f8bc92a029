package example.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import dev.seedlog.testkit.Simulator;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteOptions;

/** A simulated crash affects RocksDB like a real process crash: writes that are only in the memtable are lost. */
@Tag("simulated")
@Tag("kit")
class RocksDbTest {

    private static final byte[] LOGGED = {1};
    private static final byte[] ONLY_IN_MEMORY = {2};

    private final List<RocksDB> lives = new ArrayList<>();

    private void writeAndCrash(Simulation sim) {
        var app = sim.process("app", () -> {
            RocksDB store = RocksDB.open(System.getProperty("java.io.tmpdir") + "/store");
            if (lives.isEmpty()) {
                store.put(LOGGED, LOGGED);
                store.put(new WriteOptions().setDisableWAL(true), ONLY_IN_MEMORY, ONLY_IN_MEMORY);
            }
            lives.add(store);
            try (var open = store.newIterator()) {
                open.seekToFirst();
                Thread.currentThread().join();
            }
        });
        sim.awaitUntil(() -> lives.size() == 1);
        app.crash();
        sim.awaitUntil(() -> lives.size() == 2);
    }

    @SimulatedTest(seeds = 1, brokers = 1)
    void aCrashLosesTheMemtable(Simulation sim) throws Exception {
        writeAndCrash(sim);

        assertThat(lives.get(1).get(LOGGED)).isEqualTo(LOGGED);
        assertThat(lives.get(1).get(ONLY_IN_MEMORY)).isNull();
    }

    @Test
    void theStoreOfACrashedProcessIsRejected() {
        assertThatThrownBy(() -> Simulator.named("stale").brokers(1).run(sim -> {
            lives.clear();
            writeAndCrash(sim);
            lives.get(0).get(LOGGED);
        })).hasMessageContaining("uses the RocksDB of a process that has ended");
    }
}

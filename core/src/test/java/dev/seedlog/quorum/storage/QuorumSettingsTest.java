package dev.seedlog.quorum.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.raft.RaftTimeouts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The timeouts and fetch sizes of the Raft kernel by the configuration of a node. */
class QuorumSettingsTest {

    private static final Map<String, ToLongFunction<RaftTimeouts>> SEEN = new LinkedHashMap<>();

    static {
        SEEN.put("election ns", RaftTimeouts::electionNanos);
        SEEN.put("backoff ns", RaftTimeouts::electionBackoffMaxNanos);
        SEEN.put("fetch ns", RaftTimeouts::fetchNanos);
        SEEN.put("request ns", RaftTimeouts::requestNanos);
        SEEN.put("retry ns", RaftTimeouts::retryBackoffNanos);
        SEEN.put("fetch bytes", RaftTimeouts::fetchMaxBytes);
        SEEN.put("snapshot bytes", RaftTimeouts::fetchSnapshotMaxBytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "controller.quorum.election.backoff.max.ms; 3; backoff ns; 3000000",
        "controller.quorum.election.timeout.ms; 4; election ns; 4000000",
        "controller.quorum.fetch.max.bytes; 5; fetch bytes; 5",
        "controller.quorum.fetch.snapshot.max.bytes; 6; snapshot bytes; 6",
        "controller.quorum.fetch.timeout.ms; 3000; fetch ns; 3000000000",
        "controller.quorum.request.timeout.ms; 4000; request ns; 4000000000",
        "controller.quorum.retry.backoff.ms; 9; retry ns; 9000000",
    })
    void theRaftSettingsComeFromTheConfiguration(String key, String value, String seen, long expected) {
        Map<String, Long> before = look(List.of());
        Map<String, Long> after = look(List.of(new ConfigEntry(key, value, "test")));
        assertNotEquals(before.get(seen), after.get(seen));
        before.put(seen, expected);
        assertEquals(before, after);
    }

    private static Map<String, Long> look(List<ConfigEntry> settings) {
        List<ConfigEntry> all = new ArrayList<>(StandaloneDefaults.entries());
        all.addAll(settings);
        RaftTimeouts timeouts = QuorumSettings.of(NodeConfig.of(Config.of(all)), "cluster", Endpoints.NONE).timeouts();
        Map<String, Long> seen = new LinkedHashMap<>();
        SEEN.forEach((name, look) -> seen.put(name, look.applyAsLong(timeouts)));
        return seen;
    }
}

package dev.seedlog.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.real.network.SocketSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealNodeOptionsTest {

    private static RealNodeOptions options(Map<String, String> settings) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        settings.forEach((name, value) -> entries.add(new ConfigEntry(name, value, "test")));
        return RealNodeOptions.of(NodeConfig.of(Config.of(entries)));
    }

    @ParameterizedTest
    @CsvSource({"1,4096,1", "2,4096,1", "4,4096,2", "8,4096,2", "16,4096,4", "64,4096,16", "64,512,2", "16,128,1"})
    void theDefaultShardCountFollowsCoresAndHeap(int cores, long heapMebibytes, int shards) {
        assertEquals(shards, RealNodeOptions.defaultShards(cores, heapMebibytes << 20));
    }

    @Test
    void socketsAndShardsAreAsConfigured() {
        assertEquals(SocketSettings.DEFAULT, options(new TreeMap<>()).sockets());
        assertEquals(new SocketSettings(-1, SocketSettings.UNSET, 50),
                options(new TreeMap<>(Map.of("socket.send.buffer.bytes", "-1"))).sockets());
        RealNodeOptions options = options(new TreeMap<>(Map.of("socket.send.buffer.bytes", "7",
                "socket.receive.buffer.bytes", "8", "socket.listen.backlog.size", "9", "seedlog.shards", "5")));
        assertEquals(new SocketSettings(7, 8, 9), options.sockets());
        assertEquals(5, options.shards());
    }
}

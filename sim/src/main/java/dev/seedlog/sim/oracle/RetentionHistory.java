package dev.seedlog.sim.oracle;

import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.ServerNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** All retention settings that each replica has had. A broker may still use an earlier one. */
final class RetentionHistory {

    /** A restart may change the settings of a broker. */
    private record Key(String topic, int brokerId, int incarnation) {
    }

    /** The different settings by the first {@code images} configurations, the newest first. */
    private static final class Known {
        private final Deque<RetentionCheck> settings = new ArrayDeque<>();
        private int images;
    }

    private final List<ConfigsImage> configs = new ArrayList<>(List.of(ConfigsImage.EMPTY));
    private final Map<Key, Known> known = new HashMap<>();

    RetentionHistory(CommittedMetadata metadata) {
        metadata.whenNewer((before, after) -> {
            if (before.configs() != after.configs()) {
                configs.add(after.configs());
            }
        });
    }

    /** The settings of a topic on a broker, the newest first. */
    Stream<RetentionCheck> of(String topic, ServerNode server) {
        Known own =
                known.computeIfAbsent(new Key(topic, server.id(), server.node().incarnation()), unseen -> new Known());
        for (; own.images < configs.size(); own.images++) {
            RetentionCheck settings = RetentionCheck.of(configs.get(own.images), topic, server);
            own.settings.remove(settings);
            own.settings.addFirst(settings);
        }
        return own.settings.stream();
    }
}

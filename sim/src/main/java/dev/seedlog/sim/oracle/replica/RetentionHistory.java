package dev.seedlog.sim.oracle.replica;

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

/**
 * Tracks every retention configuration that each replica has had, because a broker may still be using an older
 * configuration.
 */
public final class RetentionHistory {

    /**
     * Identifies a topic on a broker. Includes the process incarnation, because a restart may change broker settings.
     */
    private record Key(String topic, int brokerId, int incarnation) {
    }

    /** The distinct retention settings in the first {@code images} configuration images, newest first. */
    private static final class Known {
        private final Deque<RetentionCheck> settings = new ArrayDeque<>();
        private int images;
    }

    private final List<ConfigsImage> configs = new ArrayList<>(List.of(ConfigsImage.EMPTY));
    private final Map<Key, Known> known = new HashMap<>();

    public RetentionHistory(CommittedMetadata metadata) {
        metadata.whenNewer((before, after) -> {
            if (before.configs() != after.configs()) {
                configs.add(after.configs());
            }
        });
    }

    /** The settings of a topic on a broker, the newest first. */
    public Stream<RetentionCheck> of(String topic, ServerNode server) {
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

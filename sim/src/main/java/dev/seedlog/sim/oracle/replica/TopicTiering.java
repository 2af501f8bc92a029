package dev.seedlog.sim.oracle.replica;

import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import java.util.Map;
import java.util.stream.Stream;

/** A topic's tiered storage settings. None of these settings has a broker-level default. */
record TopicTiering(Map<String, String> config) {

    static TopicTiering of(MetadataImage image, TopicImage topic) {
        return new TopicTiering(image.configs().of(ConfigResource.topic(topic.name())));
    }

    boolean isEnabled() {
        return isSet("remote.storage.enable");
    }

    /** Whether the uploaded records are to be deleted. */
    boolean isTurnedOff() {
        return !isEnabled() && isSet("remote.log.delete.on.disable");
    }

    boolean copies() {
        return isEnabled() && !isSet("remote.log.copy.disable");
    }

    /** The offset at which the log of a restored partition starts; otherwise 0. */
    long restoredOffset(int partition) {
        return Stream.of(config.getOrDefault("seedlog.remote.restored.offsets", "").split(",")).skip(partition)
                .limit(1).map(String::trim).filter(text -> !text.isEmpty()).mapToLong(Long::parseLong).sum();
    }

    private boolean isSet(String name) {
        return Boolean.parseBoolean(config.getOrDefault(name, "").trim());
    }
}

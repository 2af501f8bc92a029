package dev.seedlog.cli.client;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Looks up the topics and partitions named on the command line. */
public final class Topics {

    /** A broker learns of a new topic a moment after another one has confirmed its creation. */
    private static final int LOOKUPS = 4;
    private static final long LOOKUP_BACKOFF_MS = 100;

    private Topics() {
    }

    /**
     * The metadata of a topic.
     *
     * @throws CommandFailure if there is no such topic
     */
    public static MetadataResponseTopic find(ClientSession session, String name) {
        for (int lookup = 1;; lookup++) {
            Pending<MetadataResponseTopic> topic = session.start("describe topic '" + name + "'",
                    MetadataCalls.topic(name));
            if (topic.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                return topic.get();
            }
            if (lookup == LOOKUPS || !session.sleep(LOOKUP_BACKOFF_MS)) {
                throw missing(session, name);
            }
        }
    }

    /** The failure for a topic that does not exist, with a similar name if there is one. */
    public static CommandFailure missing(ClientSession session, String name) {
        List<String> names = session.call("list the topics", MetadataCalls.describe(null)).topics().stream()
                .map(topic -> String.valueOf(topic.name())).toList();
        return CommandFailure.failed("there is no topic '" + name + "'" + Spelling.hint(name, names));
    }

    /** The failure for a partition that a topic does not have. */
    public static CommandFailure missingPartition(MetadataResponseTopic topic, int number) {
        return CommandFailure.usage("topic '" + topic.name() + "' has no partition " + number
                + "; the last partition is "
                + (topic.partitions().size() - 1));
    }

    /**
     * Partitions of a topic, in order.
     *
     * @param numbers empty for all
     * @throws CommandFailure if a requested partition does not exist
     */
    public static List<TopicPartition> partitions(MetadataResponseTopic topic, Collection<Integer> numbers) {
        String name = requireNonNull(topic.name());
        int count = topic.partitions().size();
        for (int number : numbers) {
            if (number < 0 || number >= count) {
                throw missingPartition(topic, number);
            }
        }
        return IntStream.range(0, count).filter(number -> numbers.isEmpty() || numbers.contains(number))
                .mapToObj(number -> new TopicPartition(name, number)).toList();
    }
}

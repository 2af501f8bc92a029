package example.streams;

import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Produced;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts views per page with Kafka Streams. View records are keyed by page. */
public class ViewCounter {

    private static final Logger LOG = LoggerFactory.getLogger(ViewCounter.class);

    /** Starts a Kafka Streams instance with the given deployment-specific settings. */
    public static void start(Map<String, ?> settings) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("views")
                .groupByKey()
                .count()
                .toStream()
                .peek((page, count) -> LOG.info("views of {}: {}", page, count))
                .to("view-counts", Produced.valueSerde(Serdes.Long()));

        Properties config = new Properties();
        config.putAll(Map.of("application.id", "counter", "commit.interval.ms", 1_000,
                "default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class));
        config.putAll(settings);
        KafkaStreams streams = new KafkaStreams(builder.build(), config);
        streams.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }
}

package example.streams;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;

/** Kafka Streams keeps each customer's last order in RocksDB, and emits each update exactly once. */
class StreamsTest {

    static class Shipping {

        public static void main(String[] args) {
            var builder = new StreamsBuilder();
            builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String())).groupByKey()
                    .reduce((previous, order) -> order).toStream().to("shipments");
            var config = new StreamsConfig(Map.of("bootstrap.servers", args[0], "application.id", "shipping",
                    "processing.guarantee", "exactly_once_v2", "statestore.cache.max.bytes", 0,
                    "session.timeout.ms", 6_000));
            new KafkaStreams(builder.build(), config).start();
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) {
        Orders.consumeUnderFaults(sim, sim.process("shipping", Shipping.class, sim.bootstrapServers()));

        sim.assertPipeline("orders", "shipments").losesNothing().duplicatesNothing();
    }
}

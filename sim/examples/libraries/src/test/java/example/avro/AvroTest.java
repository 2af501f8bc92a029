package example.avro;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.message.BinaryMessageDecoder;
import org.apache.avro.message.BinaryMessageEncoder;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteBufferSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Plain Kafka clients write shipments in Avro's single-object encoding, compressed with zstd. */
class AvroTest {

    static class Shipping {

        static final Schema SCHEMA = SchemaBuilder.record("Shipment").fields().requiredString("order").endRecord();

        public static void main(String[] args) throws Exception {
            var encoder = new BinaryMessageEncoder<GenericRecord>(GenericData.get(), SCHEMA);
            Map<String, Object> config = Map.of("bootstrap.servers", args[0], "compression.type", "zstd");
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new ByteBufferSerializer());
                    var consumer = new KafkaConsumer<String, String>(Orders.consumerConfig(args[0]))) {
                consumer.subscribe(List.of("orders"));
                while (true) {
                    for (var order : consumer.poll(ofSeconds(1))) {
                        var shipment = new GenericRecordBuilder(SCHEMA).set("order", order.value()).build();
                        producer.send(new ProducerRecord<>("shipments", order.value(), encoder.encode(shipment))).get();
                    }
                    consumer.commitSync();
                }
            }
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "shipments"})
    void everyOrderIsShipped(Simulation sim) throws IOException {
        Orders.consumeUnderFaults(sim, sim.process("shipping", Shipping.class, sim.bootstrapServers()));

        sim.assertPipeline("orders", "shipments").matchedBy(in -> in.value(), out -> out.key()).losesNothing();
        var decoder = new BinaryMessageDecoder<GenericRecord>(GenericData.get(), Shipping.SCHEMA);
        for (var shipment : sim.records("shipments", new StringDeserializer(), new ByteArrayDeserializer())) {
            assertThat(decoder.decode(shipment.value()).get("order")).hasToString(shipment.key());
        }
    }
}

package example.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import example.Orders;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A consumer charges each order through a gRPC service. Both processes use gRPC's shaded copy of Netty. */
class GrpcTest {

    private static final int PORT = 50051;
    private static final MethodDescriptor<String, String> CHARGE = MethodDescriptor.newBuilder(new Text(), new Text())
            .setType(MethodDescriptor.MethodType.UNARY).setFullMethodName("Payments/Charge").build();

    /** Encodes messages as plain text, so that the example needs no generated code. */
    static class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(UTF_8));
        }

        @Override
        public String parse(InputStream in) {
            return new Scanner(in, UTF_8).next();
        }
    }

    /** The gRPC server, which responds after it has written the charge to a topic. */
    static class Payments {
        public static void main(String[] args) throws Exception {
            var producer = new KafkaProducer<String, String>(Orders.producerConfig(args[0]));
            ServerCalls.UnaryMethod<String, String> charge =
                    (order, response) -> producer.send(new ProducerRecord<>("charges", order), (written, error) -> {
                        if (error == null) {
                            response.onNext("charged");
                            response.onCompleted();
                        } else {
                            response.onError(error);
                        }
                    });
            ServerBuilder.forPort(PORT).addService(ServerServiceDefinition.builder("Payments")
                    .addMethod(CHARGE, ServerCalls.asyncUnaryCall(charge)).build()).build().start().awaitTermination();
        }
    }

    /** The gRPC client, which retries each call until it succeeds. */
    static class Shop {
        public static void main(String[] args) throws InterruptedException {
            var channel = ManagedChannelBuilder.forAddress("payments", PORT).usePlaintext().build();
            var config = Orders.consumerConfig(args[0]);
            config.put("enable.auto.commit", true);
            var consumer = new KafkaConsumer<String, String>(config);
            consumer.subscribe(List.of("orders"));
            while (true) {
                for (var order : consumer.poll(ofSeconds(1))) {
                    while (!tryCharge(channel, order.value())) {
                        Thread.sleep(1000);
                    }
                }
            }
        }

        private static boolean tryCharge(Channel channel, String order) {
            try {
                ClientCalls.blockingUnaryCall(channel, CHARGE,
                        CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.SECONDS), order);
                return true;
            } catch (StatusRuntimeException e) {
                System.out.println("Failed to charge " + order + ": " + e);
                return false;
            }
        }
    }

    @SimulatedTest(seeds = 2, topics = {"orders", "charges"})
    void everyOrderIsCharged(Simulation sim) {
        sim.process("payments", Payments.class, sim.bootstrapServers()).awaitListening(PORT);

        Orders.consumeUnderFaults(sim, sim.process("shop", Shop.class, sim.bootstrapServers()));

        sim.assertPipeline("orders", "charges").losesNothing();
    }
}

package example.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.seedlog.testkit.Simulator;
import example.listener.ReceiptApplication;
import example.streams.ViewCounter;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The defaults of Kafka Streams and Spring Boot leave the simulation. One sentence says so, and names the remedy. */
@Tag("simulated")
@Tag("kit")
class EscapesTest {

    private static String firstLineOfFailure(Simulator.Body test) {
        String report = assertThatThrownBy(() -> Simulator.named("escape").brokers(1).topics("views").run(test))
                .actual().getMessage();
        System.out.println(report);
        return report.lines().findFirst().orElseThrow();
    }

    @Test
    void rocksDbIsRejected() {
        String sentence = firstLineOfFailure(sim -> sim
                .process("app", () -> ViewCounter.start(Map.of("bootstrap.servers", sim.bootstrapServers())))
                .awaitExit());

        assertThat(sentence).contains("In process app, example.streams.ViewCounter.start(",
                "replace RocksDB by in-memory stores");
    }

    @Test
    void springsDefaultServerIsRejected() {
        String sentence = firstLineOfFailure(sim -> sim.process("app", ReceiptApplication::main).awaitExit());

        assertThat(sentence).contains("In process app, ", "connects to localhost:9092", "bootstrapServers()");
    }
}

package example.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.seedlog.testkit.Simulator;
import example.listener.ReceiptApplication;
import example.streams.ViewCounter;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Some Kafka Streams and Spring Boot settings refer to files or servers outside the simulation. The test then fails,
 * and the first line of the failure message says how to fix the setting.
 */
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
    void aStateDirectoryOfTheRealHostIsRejected() {
        String sentence = firstLineOfFailure(sim -> sim
                .process("app", () -> ViewCounter.start(Map.of("bootstrap.servers", sim.bootstrapServers(),
                        "state.dir", "/var/lib/counter")))
                .awaitExit());

        assertThat(sentence).contains("In process app, example.streams.ViewCounter.start(",
                "writes to /var/lib/counter", "java.io.tmpdir");
    }

    @Test
    void aServerOutsideOfTheSimulationIsRejected() {
        String sentence = firstLineOfFailure(sim -> sim.process("app",
                () -> ReceiptApplication.main("--spring.kafka.bootstrap-servers=localhost:29092")).awaitExit());

        assertThat(sentence).contains("In process app, ", "connects to localhost:29092", "bootstrapServers()");
    }
}

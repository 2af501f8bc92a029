package example.handoff;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;

/** A consumer that uses auto-commit and hands records to another thread loses records in a crash. */
class MailerTest {

    private final List<String> users = IntStream.range(0, 30).mapToObj(i -> "user-" + i).toList();
    private final List<String> waiting = new ArrayList<>(users);
    private final MailServer mail = user -> {
        Thread.sleep(1_000);
        waiting.remove(user);
    };

    @SimulatedTest(seeds = 10, topics = "signups")
    void fixed(Simulation sim) {
        everyUserIsWelcomed(sim, () -> Mailer.run(sim.bootstrapServers(), mail));
    }

    @Tag("faulty")
    @SimulatedTest(topics = "signups")
    void faulty(Simulation sim) {
        everyUserIsWelcomed(sim, () -> FaultyMailer.run(sim.bootstrapServers(), mail));
    }

    private void everyUserIsWelcomed(Simulation sim, SimulatedProcess.Main main) {
        var mailer = sim.process("mailer", main);
        sim.feed(users.size(), ofSeconds(10), i -> new ProducerRecord<>("signups", users.get(i)));

        sim.injectFaults(ofSeconds(10), mailer);
        sim.awaitConsumed("mailer", "signups");
        sim.runFor(ofSeconds(10)); // The pool can send all mails in this time.

        assertThat(waiting).as("users without a mail").isEmpty();
    }
}

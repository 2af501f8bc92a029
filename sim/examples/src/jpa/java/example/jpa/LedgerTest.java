package example.jpa;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.seedlog.testkit.Moment;
import dev.seedlog.testkit.SimulatedProcess;
import dev.seedlog.testkit.SimulatedTest;
import dev.seedlog.testkit.Simulation;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.annotation.Transactional;

/** Two instances of a service with HikariCP, Flyway and JPA lock one row, and count each payment once. */
class LedgerTest {

    /** A payment that was counted. */
    @Entity(name = "payment")
    static class Payment {

        @Id
        private String id;
    }

    /** The row that both instances lock. */
    @Entity(name = "account")
    static class Account {

        @Id
        private int id;
        private int balance;
    }

    /** The application. */
    @SpringBootApplication
    static class Ledger {

        @Autowired
        private EntityManager entities;

        @Transactional
        @KafkaListener(topics = "payments", groupId = "ledger")
        public void book(String id) {
            Account account = entities.find(Account.class, 1, LockModeType.PESSIMISTIC_WRITE);
            if (entities.find(Payment.class, id) == null) {
                Payment payment = new Payment();
                payment.id = id;
                entities.persist(payment);
                account.balance++;
            }
        }
    }

    @SimulatedTest(seeds = 10, topics = "payments")
    void everyPaymentIsCountedOnce(Simulation sim) throws SQLException {
        String url = sim.database();
        SimulatedProcess.Main main = () -> SpringApplication.run(Ledger.class,
                "--spring.datasource.url=" + url + ";LOCK_TIMEOUT=10000",
                "--spring.flyway.locations=filesystem:src/jpa/migrations",
                "--spring.kafka.bootstrap-servers=" + sim.bootstrapServers(),
                "--spring.kafka.consumer.auto-offset-reset=earliest",
                "--spring.kafka.consumer.properties.session.timeout.ms=6000");
        var first = sim.process("ledger-1", main);
        // H2 commits each DDL statement, so a migration must not overlap with a crash or another migration.
        sim.runFor(ofSeconds(2));
        var second = sim.process("ledger-2", main);
        first.crashAt(Moment.BEFORE_DATABASE_COMMIT);
        sim.feed(30, ofSeconds(10), i -> new ProducerRecord<>("payments", "payment-" + i));
        sim.injectFaults(ofSeconds(10), first, second);
        sim.awaitConsumed("ledger", "payments");

        var account = DriverManager.getConnection(url).createStatement().executeQuery("select balance from account");
        account.next();
        assertThat(account.getInt(1)).isEqualTo(30);
    }
}

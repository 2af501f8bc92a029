package example.handoff;

import example.Clients;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes signup records and sends each new user a welcome email from a thread pool. This version is deliberately
 * buggy: auto-commit can commit a record's offset before the email is sent.
 */
class FaultyMailer {

    private static final Logger LOG = LoggerFactory.getLogger(FaultyMailer.class);

    static void run(String servers, MailServer mail) throws Exception {
        // The bug: auto-commit covers all polled records, including records that the thread pool has not finished.
        var settings = Map.of("group.id", "mailer", "enable.auto.commit", true);
        ExecutorService pool = Executors.newFixedThreadPool(4);
        try (var consumer = Clients.consumer(servers, "signups", settings)) {
            while (true) {
                for (var signup : consumer.poll(Duration.ofSeconds(1))) {
                    pool.submit(() -> welcome(mail, signup.value()));
                }
            }
        } finally {
            pool.shutdown();
        }
    }

    private static Void welcome(MailServer mail, String user) throws InterruptedException {
        mail.sendWelcome(user);
        LOG.info("welcomed {}", user);
        return null;
    }
}

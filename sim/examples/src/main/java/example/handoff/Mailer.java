package example.handoff;

import example.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes signup records and sends each new user a welcome email from a thread pool. Offsets are committed only after
 * the emails have been sent.
 */
class Mailer {

    private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);

    static void run(String servers, MailServer mail) throws Exception {
        var settings = Map.of("group.id", "mailer", "enable.auto.commit", false);
        ExecutorService pool = Executors.newFixedThreadPool(4);
        try (var consumer = Clients.consumer(servers, "signups", settings)) {
            while (true) {
                List<Future<?>> tasks = new ArrayList<>();
                for (var signup : consumer.poll(Duration.ofSeconds(1))) {
                    tasks.add(pool.submit(() -> welcome(mail, signup.value())));
                }
                // The fix: commit offsets only after the thread pool has finished.
                for (Future<?> task : tasks) {
                    task.get();
                }
                consumer.commitSync();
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

package dev.seedlog.real.plugin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.security.PluginConfigKeys;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.real.base.HelperThreads;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains a ticket-granting ticket (TGT) on first use, and renews it in the background.
 *
 * <p>A TGT is renewed after {@code sasl.kerberos.ticket.renew.window.factor} of its lifetime, plus a random part of
 * {@code sasl.kerberos.ticket.renew.jitter}. Each renewal creates a new subject, so the previous TGT and its service
 * tickets remain usable if the KDC is down. Renewals are at least {@code sasl.kerberos.min.time.before.relogin} apart,
 * but a connection that finds the TGT expired obtains a new TGT itself.
 */
final class KerberosTickets {

    private static final Logger LOG = LoggerFactory.getLogger(KerberosTickets.class);
    /** How long a failure is reused, so that reconnecting clients do not flood the KDC. */
    private static final long RETRY_BACKOFF_MS = 2_000;
    private static final long KINIT_TIMEOUT_SECONDS = 30;

    private final KerberosLogin login;
    private final Config config;
    private final ThreadPoolExecutor renewer = HelperThreads.single("kerberos-renewal");
    private volatile @Nullable Tgt tgt;
    /** The latest failure to obtain a TGT for a connection. Guarded by this object. */
    private @Nullable PluginException failure;
    private long failedNanos;

    private record Tgt(Subject subject, long startMillis, long endMillis) {
        boolean isValid() {
            return System.currentTimeMillis() < endMillis;
        }
    }

    KerberosTickets(KerberosLogin login, Config config) {
        this.login = login;
        this.config = config;
    }

    /** A subject with a valid TGT. */
    Subject current() throws PluginException {
        Tgt known = tgt;
        return known != null && known.isValid() ? known.subject : replaceExpired();
    }

    private synchronized Subject replaceExpired() throws PluginException {
        Tgt known = tgt;
        if (known != null && known.isValid()) {
            return known.subject;
        }
        if (failure != null && System.nanoTime() - failedNanos < Nanos.ofMillis(RETRY_BACKOFF_MS)) {
            throw failure;
        }
        try {
            Subject subject = obtain();
            if (known == null) {
                renewer.execute(this::renewUntilClosed);
            }
            return subject;
        } catch (PluginException e) {
            failure = e;
            failedNanos = System.nanoTime();
            throw e;
        }
    }

    private Subject obtain() throws PluginException {
        Subject subject = login.obtainTicket();
        KerberosTicket ticket = subject.getPrivateCredentials(KerberosTicket.class).stream().findFirst()
                .orElseThrow(() -> PluginException.failed("the login module obtained no ticket; remove isInitiator"));
        tgt = new Tgt(subject, ticket.getStartTime().toInstant().toEpochMilli(),
                ticket.getEndTime().toInstant().toEpochMilli());
        LOG.info("Obtained a Kerberos ticket for {}, valid until {}", ticket.getClient(),
                ticket.getEndTime().toInstant());
        return subject;
    }

    /** The time until the next renewal of a TGT. {@code random} is between 0 and 1. */
    static long renewalDelayMs(Config config, long lifetimeMs, long ageMs, double random) {
        double fraction = config.getDouble(PluginConfigKeys.KERBEROS_TICKET_RENEW_WINDOW_FACTOR)
                + random * config.getDouble(PluginConfigKeys.KERBEROS_TICKET_RENEW_JITTER);
        return Math.max((long) (lifetimeMs * Math.min(1, fraction)) - ageMs,
                Math.max(RETRY_BACKOFF_MS, config.getLong(PluginConfigKeys.KERBEROS_MIN_TIME_BEFORE_RELOGIN)));
    }

    private void renewUntilClosed() {
        try {
            while (!renewer.isShutdown()) {
                Tgt known = requireNonNull(tgt);
                Thread.sleep(renewalDelayMs(config, known.endMillis - known.startMillis,
                        System.currentTimeMillis() - known.startMillis, ThreadLocalRandom.current().nextDouble()));
                renew();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    void renew() throws InterruptedException {
        if (login.usesTicketCache()) {
            renewTicketCache();
        }
        try {
            obtain();
        } catch (PluginException e) {
            LOG.warn("Failed to renew the Kerberos ticket; new connections will fail once it has expired: {}",
                    e.getMessage());
        }
    }

    /** The JDK cannot write a ticket cache, so {@code sasl.kerberos.kinit.cmd} renews it, as in Kafka. */
    private void renewTicketCache() throws InterruptedException {
        String program = config.getRequiredString(PluginConfigKeys.KERBEROS_KINIT_CMD);
        String cache = login.option("ticketCache");
        try {
            Process kinit =
                    new ProcessBuilder(cache == null ? List.of(program, "-R") : List.of(program, "-R", "-c", cache))
                            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            try {
                if (!kinit.waitFor(KINIT_TIMEOUT_SECONDS, TimeUnit.SECONDS) || kinit.exitValue() != 0) {
                    LOG.warn("'{} -R' failed to renew the Kerberos ticket cache; run kinit", program);
                }
            } finally {
                kinit.destroyForcibly();
            }
        } catch (IOException e) {
            LOG.warn("Failed to run sasl.kerberos.kinit.cmd: {}", e.getMessage());
        }
    }

    void close() {
        renewer.shutdownNow();
    }
}

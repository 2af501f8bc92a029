package dev.seedlog.server.security;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.IntHashSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs audit events on one shard. As in Kafka, {@code kafka.authorizer.logger} receives denials at INFO and grants at
 * DEBUG. All other events go to {@code seedlog.audit} at INFO.
 *
 * <p>Changes and grants are not rate-limited. Any client can cause the other events indefinitely, so those events have
 * a separate limit for each combination of user, API and event kind. For example, a flood of denied Metadata requests
 * hides neither another user's denials nor the same user's denied DeleteTopics request. Duplicates and events above the
 * limit are counted, and summarized after at most a minute.
 *
 * <p>Timers and return values do not depend on the log level, so the log level cannot change a simulation.
 */
public final class AuditLog {

    /** The name of the logger for authorization results. */
    public static final String AUTHORIZER_LOGGER = "kafka.authorizer.logger";
    /** The name of the logger for changes and failed authentications. */
    public static final String AUDIT_LOGGER = "seedlog.audit";

    private static final Logger AUTHORIZER = LoggerFactory.getLogger(AUTHORIZER_LOGGER);
    private static final Logger AUDIT = LoggerFactory.getLogger(AUDIT_LOGGER);
    private static final int MAX_EVENTS_PER_ACCOUNT = 100;
    private static final int MAX_ACCOUNTS = 256;
    private static final long PERIOD_NANOS = Nanos.ofSeconds(60);

    private final Clock clock;
    private final Timer summary;
    /** The accounts of the current period, least recently used first. */
    private final Map<String, Account> accounts = new LinkedHashMap<>();
    private long periodEndNanos = Long.MIN_VALUE;

    /** The rate limit state for one user, API and event kind. */
    private static final class Account {
        private final AuditEvent.Kind kind;
        private final AuditEvent.Source source;
        /** Hashes of the logged events, so that the account retains no resource names. */
        private final IntHashSet logged = new IntHashSet();
        private long suppressed;

        private Account(AuditEvent first) {
            kind = first.kind();
            source = first.source();
        }

        private void summarize() {
            if (suppressed > 0) {
                log(new AuditEvent(kind, source, "", "", "SUPPRESSED", List.of("count=" + suppressed)));
            }
        }
    }

    /** Creates a log that must be used only on the shard that owns the timers. */
    public AuditLog(Clock clock, Timers timers) {
        this.clock = clock;
        this.summary = timers.create("audit summary", this::flush);
    }

    /** Whether grants are logged. Callers check this first, so that a disabled grant log allocates nothing. */
    static boolean logsGrants() {
        return AUTHORIZER.isDebugEnabled();
    }

    /** Logs an event, or returns false if the rate limit suppressed the event. */
    public boolean add(AuditEvent event) {
        if (event.kind() == AuditEvent.Kind.CHANGE || event.kind() == AuditEvent.Kind.ALLOWED || admit(event)) {
            log(event);
            return true;
        }
        return false;
    }

    /** Summarizes the suppressed events, and resets the rate limits. */
    public void flush() {
        accounts.values().forEach(Account::summarize);
        accounts.clear();
        summary.stop();
    }

    private boolean admit(AuditEvent event) {
        long nowNanos = clock.nanoTime();
        if (nowNanos >= periodEndNanos) {
            flush();
            periodEndNanos = nowNanos + PERIOD_NANOS;
        }
        Account account = accountOf(event);
        if (account.logged.size() < MAX_EVENTS_PER_ACCOUNT && account.logged.add(hash(event))) {
            return true;
        }
        account.suppressed++;
        if (!summary.armed()) {
            summary.startIn(periodEndNanos - nowNanos);
        }
        return false;
    }

    /** Ignores committed offsets, which differ in every commit from a consumer. */
    private static int hash(AuditEvent event) {
        String details = event.kind() == AuditEvent.Kind.OFFSET_COMMIT ? "" : event.details().toString();
        return Hashing.xxh3_64().hashCharsToInt(
                String.join(" ", event.source().address(), event.operation(), event.resource(), event.outcome(),
                        details));
    }

    /** A full table evicts an account, because rejecting the new account would hide that user's events. */
    private Account accountOf(AuditEvent event) {
        String key = String.join(" ", event.kind().name(), event.source().request(), event.user(),
                event.source().principal());
        Account account = accounts.remove(key);
        if (account == null) {
            account = new Account(event);
        }
        if (accounts.size() == MAX_ACCOUNTS) {
            Iterator<Account> oldest = accounts.values().iterator();
            oldest.next().summarize();
            oldest.remove();
        }
        accounts.put(key, account);
        return account;
    }

    private static void log(AuditEvent event) {
        switch (event.kind()) {
            case ALLOWED -> AUTHORIZER.debug("{}", event);
            case DENIED -> AUTHORIZER.info("{}", event);
            default -> AUDIT.info("{}", event);
        }
    }
}

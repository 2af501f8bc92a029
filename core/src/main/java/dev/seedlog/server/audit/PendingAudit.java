package dev.seedlog.server.audit;

import dev.seedlog.request.RequestContext;
import dev.seedlog.server.security.AuditEvent;
import dev.seedlog.server.security.AuditLog;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.CreateTopicsRequest;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Logs a request's changes once their outcome is known. If the request ends without a response, the outcome is logged
 * as UNKNOWN, so a client cannot hide a change by disconnecting.
 */
public final class PendingAudit {

    /** Additional details continue in another event, so that padding a request cannot hide a detail. */
    static final int DETAILS_PER_EVENT = 32;

    private final AuditLog log;
    private final AuditRule<?, ?> rule;
    private final AuditEvent.Source source;
    /** Empty once the changes have been logged. */
    private List<AuditedChange> changes;

    private PendingAudit(AuditLog log, AuditRule<?, ?> rule, RequestContext context, List<AuditedChange> changes) {
        this.log = log;
        this.rule = rule;
        this.source = AuditEvent.Source.of(context);
        this.changes = changes;
    }

    /** Audits a request that is about to be passed to its handler. */
    public static void begin(AuditLog log, AuditRule<?, ?> rule, RequestContext context, ClientAccess access,
            WireMessage request) {
        List<AuditedChange> changes = rule.changesOf(request, access);
        if (!changes.isEmpty()) {
            context.whenEnded(new PendingAudit(log, rule, context, changes)::finish);
        }
    }

    /** Audits automatic topic creation. The returned callback takes the controller's response, or null. */
    public static Consumer<@Nullable WireMessage> ofAutoCreation(AuditLog log, RequestContext client,
            CreateTopicsRequest request) {
        PendingAudit audit = new PendingAudit(log, TopicAuditRules.createTopics(), client,
                TopicAuditRules.creations(request).toList());
        client.whenAbandoned(() -> audit.finish(null));
        return audit::finish;
    }

    private void finish(@Nullable WireMessage response) {
        List<AuditedChange> finished = changes;
        changes = List.of();
        Outcome overall = new Outcome();
        Map<String, Outcome> byKey = new TreeMap<>();
        if (response != null) {
            overall.add(response);
            rule.forEachResult(response, (key, result) -> byKey.computeIfAbsent(key, k -> new Outcome()).add(result));
        }
        Map<String, List<String>> lastDetails = new TreeMap<>();
        for (AuditedChange change : finished) {
            describe(change, byKey.getOrDefault(change.key(), overall), event -> {
                // Only a repetition of the key's previous event is omitted, because the order of changes can matter.
                if (!event.details().equals(lastDetails.put(change.key(), event.details()))) {
                    log.add(event);
                }
            });
        }
    }

    private void describe(AuditedChange change, Outcome outcome, Consumer<AuditEvent> events) {
        String text = outcome.toString();
        if (!outcome.errors.contains(ErrorCode.NONE) && !(change.isAuthorized() && outcome.isUncertain())) {
            // The details are omitted, because a rejected value may be a misplaced secret.
            events.accept(new AuditEvent(AuditEvent.Kind.REJECTED, source, "", change.resource(), text, List.of()));
            return;
        }
        Iterator<String> details =
                Stream.concat(change.details().get(), SecurityAuditRules.detailsOf(outcome.result)).iterator();
        do {
            List<String> part = new ArrayList<>();
            while (details.hasNext() && part.size() < DETAILS_PER_EVENT) {
                part.add(details.next());
            }
            events.accept(new AuditEvent(change.kind(), source, "", change.resource(), text, part));
        } while (details.hasNext() && change.kind() == AuditEvent.Kind.CHANGE);
    }

    /** The distinct error codes for a resource. A topic has several codes if its partitions had different results. */
    private static final class Outcome {
        private final Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
        private @Nullable WireMessage result;

        private void add(WireMessage message) {
            result = message;
            message.countErrors(code -> errors.add(ErrorCode.forCode(code)));
        }

        /** Whether the change may have been applied, although no success was reported. */
        private boolean isUncertain() {
            return errors.isEmpty() || errors.stream().anyMatch(error -> switch (error) {
                case REQUEST_TIMED_OUT, UNKNOWN_SERVER_ERROR, NOT_CONTROLLER, NOT_COORDINATOR,
                        COORDINATOR_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> true;
                default -> false;
            });
        }

        @Override
        public String toString() {
            return errors.isEmpty() ? "UNKNOWN" : String.join(",",
                    errors.stream().map(error -> error == ErrorCode.NONE ? "SUCCESS" : error.name()).toList());
        }
    }
}

package dev.seedlog.group.consumer;

import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.TopicTracker;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the topics matched by regular expression subscriptions up to date. A subscriber's heartbeat starts a scan of
 * topic names, using that member's permissions. Timers continue a long scan, but only a heartbeat stores the result.
 * Storing the result grows the group's state, and the coordinator checks its memory budget for requests but not for
 * timers.
 */
final class RegexResolver {

    private final GroupContext context;
    private final ConsumerGroupConfig config;

    /** The key of the timer that continues a scan. */
    private record ScanTimer(String groupId, String regex) implements Comparable<ScanTimer> {
        @Override
        public int compareTo(ScanTimer other) {
            int order = groupId.compareTo(other.groupId);
            return order != 0 ? order : regex.compareTo(other.regex);
        }
    }

    RegexResolver(GroupContext context, ConsumerGroupConfig config) {
        this.context = context;
        this.config = config;
    }

    /**
     * Starts or finishes the scan for a member's expression, if either is due.
     *
     * <p>As in Kafka, a new member with a new expression gets no partitions in its first response. Otherwise the Java
     * consumer would acknowledge an empty assignment while it resolves the topic ids. If another member had joined in
     * the meantime, that would count as a revocation, and the partitions would get two owners.
     *
     * @throws RejectedException with INVALID_REGULAR_EXPRESSION if the expression is malformed or above a limit
     */
    void refresh(ConsumerDraft draft, String regex, boolean isNewMember, Predicate<String> mayDescribe) {
        ConsumerGroup group = draft.group();
        TopicTracker tracker = context.env().topics();
        RegexScan last = group.scan(regex);
        RegexScan scan = next(last, group, regex, mayDescribe, draft.decision().at().nowNanos());
        if (isNewMember && last == null) {
            return;
        }
        if (scan != last) {
            scan.advance();
            group.setScan(regex, scan);
            continueLater(new ScanTimer(group.id(), regex), scan, draft.decision());
        }
        if (!scan.isRunning() && !scan.isFinished()) {
            draft.resolve(regex, scan.result(tracker.topics()));
            group.setScan(regex, scan.finished());
        }
    }

    /** Ends the scan for an expression without subscribers. Its timer would keep it in the heap, outside the budget. */
    static void dropScan(GroupContext context, ConsumerDraft draft, String regex) {
        ScanTimer timer = new ScanTimer(draft.group().id(), regex);
        draft.group().setScan(regex, null);
        draft.decision().change(() -> context.timers().cancel(timer));
    }

    private RegexScan next(@Nullable RegexScan last, ConsumerGroup group, String regex, Predicate<String> mayDescribe,
            long nowNanos) {
        TopicTracker tracker = context.env().topics();
        try {
            if (last == null) {
                return RegexScan.ofAll(regex, mayDescribe, tracker, nowNanos);
            }
            return last.isFinished() ? last.next(regex, group.subscriptions().matches(regex), mayDescribe, tracker,
                    nowNanos, config.regexRefreshIntervalMs()) : last;
        } catch (IllegalArgumentException e) {
            throw new RejectedException(ErrorCode.INVALID_REGULAR_EXPRESSION,
                    "SubscribedTopicRegex is not a valid regular expression: " + e.getMessage() + ".");
        }
    }

    /** A scan belongs to no record, and its progress harms nothing if the timer's decision is rejected. */
    private void continueLater(ScanTimer timer, RegexScan scan, DecisionBuilder<GroupRecord> decision) {
        if (!scan.isRunning()) {
            return;
        }
        long nowNanos = decision.at().nowNanos();
        decision.change(() -> context.timers().start(timer, nowNanos, expired -> {
            if (context.groups().find(timer.groupId) instanceof ConsumerGroup group
                    && group.scan(timer.regex) == scan) {
                scan.advance();
                continueLater(timer, scan, expired);
            }
        }));
    }
}

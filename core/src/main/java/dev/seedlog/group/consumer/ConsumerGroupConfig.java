package dev.seedlog.group.consumer;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConsumerAssignorNames;
import dev.seedlog.base.config.GroupConfigKey;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.group.consumer.assignor.Assignor;
import dev.seedlog.group.consumer.assignor.RangeAssignor;
import dev.seedlog.group.consumer.assignor.UniformAssignor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The settings {@code group.consumer.*} of the broker, and {@code consumer.*} of single groups. */
final class ConsumerGroupConfig {

    private static final GroupConfigKey SESSION_TIMEOUT_MS = GroupConfigKey.of("consumer.session.timeout.ms");
    private static final GroupConfigKey HEARTBEAT_INTERVAL_MS = GroupConfigKey.of("consumer.heartbeat.interval.ms");
    private static final GroupConfigKey ASSIGNMENT_INTERVAL_MS = GroupConfigKey.of("consumer.assignment.interval.ms");

    private final DynamicGroupConfig settings;
    private final List<Assignor> assignors = new ArrayList<>();
    private final MigrationPolicy migrationPolicy;

    /** The conversions that {@code group.consumer.migration.policy} allows for groups with members. */
    enum MigrationPolicy {
        BIDIRECTIONAL, UPGRADE, DOWNGRADE, DISABLED;

        boolean allows(MigrationPolicy direction) {
            return this == BIDIRECTIONAL || this == direction;
        }
    }

    ConsumerGroupConfig(DynamicGroupConfig settings) {
        this.settings = settings;
        Config broker = settings.broker();
        List<Assignor> all = List.of(new UniformAssignor(), new RangeAssignor());
        for (String name : ConsumerAssignorNames.of(broker)) {
            all.stream().filter(assignor -> assignor.name().equals(name)).forEach(assignors::add);
        }
        migrationPolicy = MigrationPolicy.valueOf(broker
                .getRequiredString(BrokerConfigKeys.GROUP_CONSUMER_MIGRATION_POLICY).toUpperCase(Locale.ROOT));
    }

    /**
     * {@code group.consumer.session.timeout.ms}, or the group's own value between
     * {@code group.consumer.min.session.timeout.ms} and {@code group.consumer.max.session.timeout.ms}.
     */
    int sessionTimeoutMs(String groupId) {
        return settings.of(groupId, SESSION_TIMEOUT_MS);
    }

    /**
     * {@code group.consumer.heartbeat.interval.ms}, or the group's own value between
     * {@code group.consumer.min.heartbeat.interval.ms} and {@code group.consumer.max.heartbeat.interval.ms}.
     */
    int heartbeatIntervalMs(String groupId) {
        return settings.of(groupId, HEARTBEAT_INTERVAL_MS);
    }

    /**
     * {@code group.consumer.assignment.interval.ms}, or the group's own value between
     * {@code group.consumer.min.assignment.interval.ms} and {@code group.consumer.max.assignment.interval.ms}.
     */
    int assignmentIntervalMs(String groupId) {
        return settings.of(groupId, ASSIGNMENT_INTERVAL_MS);
    }

    int maxSize() {
        return settings.broker().getInt(BrokerConfigKeys.GROUP_CONSUMER_MAX_SIZE);
    }

    /** {@code group.consumer.regex.refresh.interval.ms}. */
    int regexRefreshIntervalMs() {
        return settings.broker().getInt(BrokerConfigKeys.GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS);
    }

    MigrationPolicy migrationPolicy() {
        return migrationPolicy;
    }

    List<String> assignorNames() {
        return assignors.stream().map(Assignor::name).toList();
    }

    /** The assignor that most members of a group prefer. The order of {@code group.consumer.assignors} breaks a tie. */
    Assignor assignorOf(ConsumerGroup group) {
        Assignor best = assignors.get(0);
        for (Assignor assignor : assignors) {
            best = group.votesFor(assignor.name()) > group.votesFor(best.name()) ? assignor : best;
        }
        return best;
    }
}

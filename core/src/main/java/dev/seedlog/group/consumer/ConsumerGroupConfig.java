package dev.seedlog.group.consumer;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.ConsumerAssignorNames;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.group.consumer.assignor.Assignor;
import dev.seedlog.group.consumer.assignor.RangeAssignor;
import dev.seedlog.group.consumer.assignor.UniformAssignor;
import dev.seedlog.group.modern.ModernGroupConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Consumer group settings. A group can override each of the following broker defaults, within the given bounds, by
 * setting a group config of the same name without the "group." prefix:
 *
 * <ul>
 * <li>{@code group.consumer.session.timeout.ms}, from {@code group.consumer.min.session.timeout.ms} to
 *     {@code group.consumer.max.session.timeout.ms};
 * <li>{@code group.consumer.heartbeat.interval.ms}, from {@code group.consumer.min.heartbeat.interval.ms} to
 *     {@code group.consumer.max.heartbeat.interval.ms};
 * <li>{@code group.consumer.assignment.interval.ms}, from {@code group.consumer.min.assignment.interval.ms} to
 *     {@code group.consumer.max.assignment.interval.ms}.
 * </ul>
 * {@code group.consumer.max.size} and the other settings are the same for all groups.
 */
final class ConsumerGroupConfig extends ModernGroupConfig {

    private final List<Assignor> assignors = new ArrayList<>();
    private final MigrationPolicy migrationPolicy;

    /** The protocol migrations that {@code group.consumer.migration.policy} allows for non-empty groups. */
    enum MigrationPolicy {
        BIDIRECTIONAL, UPGRADE, DOWNGRADE, DISABLED;

        boolean allows(MigrationPolicy direction) {
            return this == BIDIRECTIONAL || this == direction;
        }
    }

    ConsumerGroupConfig(DynamicGroupConfig settings) {
        super(settings, ConsumerGroup.TYPE_NAME);
        Config broker = settings.broker();
        List<Assignor> all = List.of(new UniformAssignor(), new RangeAssignor());
        for (String name : ConsumerAssignorNames.of(broker)) {
            all.stream().filter(assignor -> assignor.name().equals(name)).forEach(assignors::add);
        }
        migrationPolicy = MigrationPolicy.valueOf(broker
                .getRequiredString(BrokerConfigKeys.GROUP_CONSUMER_MIGRATION_POLICY).toUpperCase(Locale.ROOT));
    }

    /** {@code group.consumer.regex.refresh.interval.ms}. */
    int regexRefreshIntervalMs() {
        return settings().broker().getInt(BrokerConfigKeys.GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS);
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

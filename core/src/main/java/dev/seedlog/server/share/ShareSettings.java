package dev.seedlog.server.share;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.GroupConfigKey;
import dev.seedlog.base.config.OffsetReset;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.share.DeliveryRules;
import org.jspecify.annotations.Nullable;

/**
 * The current settings of one share group. A group can override each of these broker defaults, within the given bounds,
 * by setting a group config of the same name without the "group." prefix:
 *
 * <ul>
 *   <li>{@code group.share.delivery.count.limit}, from {@code group.share.min.delivery.count.limit} to
 *       {@code group.share.max.delivery.count.limit};
 *   <li>{@code group.share.partition.max.record.locks}, from {@code group.share.min.partition.max.record.locks} to
 *       {@code group.share.max.partition.max.record.locks};
 *   <li>{@code group.share.record.lock.duration.ms}, from {@code group.share.min.record.lock.duration.ms} to
 *       {@code group.share.max.record.lock.duration.ms}.
 * </ul>
 */
final class ShareSettings {

    private static final GroupConfigKey DELIVERY_LIMIT = GroupConfigKey.of("share.delivery.count.limit");
    private static final GroupConfigKey MAX_LOCKS = GroupConfigKey.of("share.partition.max.record.locks");
    private static final GroupConfigKey LOCK_DURATION_MS = GroupConfigKey.of("share.record.lock.duration.ms");
    private static final int FIRST_LEVEL_WITH_DEAD_LETTERS = 2;

    private final MetadataView metadata;
    private final DynamicGroupConfig settings;
    private final String groupId;
    /** The parts of the metadata from which the two fields below were read. */
    private @Nullable ConfigsImage configs;
    private @Nullable FeaturesImage features;
    @LateInit
    private DeliveryRules rules;
    private boolean isCommittedOnly;

    ShareSettings(MetadataView metadata, DynamicGroupConfig settings, String groupId) {
        this.metadata = metadata;
        this.settings = settings;
        this.groupId = groupId;
    }

    DeliveryRules rules() {
        refresh();
        return rules;
    }

    /** Whether {@code share.isolation.level} is read_committed. */
    boolean isCommittedOnly() {
        refresh();
        return isCommittedOnly;
    }

    private void refresh() {
        MetadataImage image = metadata.image();
        if (configs != image.configs() || features != image.features()) {
            configs = image.configs();
            features = image.features();
            rules = new DeliveryRules(settings.of(groupId, DELIVERY_LIMIT), settings.of(groupId, MAX_LOCKS),
                    settings.of(groupId, LOCK_DURATION_MS), (Boolean) own("share.renew.acknowledge.enable"),
                    features.level(SupportedFeatures.SHARE) >= FIRST_LEVEL_WITH_DEAD_LETTERS
                            && !deadLetterTopic().isEmpty());
            isCommittedOnly = own("share.isolation.level").equals("read_committed");
        }
    }

    OffsetReset offsetReset() {
        return requireNonNullElse(OffsetReset.parse((String) own("share.auto.offset.reset")),
                new OffsetReset(OffsetReset.Strategy.LATEST, 0));
    }

    /** The name of the dead-letter topic; empty if there is none. */
    String deadLetterTopic() {
        return (String) own("errors.deadletterqueue.topic.name");
    }

    /** Whether dead letters have the key and the value of their records. */
    boolean copiesDeadLetters() {
        return (Boolean) own("errors.deadletterqueue.copy.record.enable");
    }

    private Object own(String name) {
        ConfigKey key = ConfigDefinition.GROUP.key(name);
        String value = metadata.image().configs().value(ConfigResource.group(groupId), name);
        return requireNonNull(value == null ? key.defaultValue() : key.parse(value));
    }
}

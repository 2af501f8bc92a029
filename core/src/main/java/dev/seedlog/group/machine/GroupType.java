package dev.seedlog.group.machine;

import dev.seedlog.group.GroupContext;
import dev.seedlog.group.Groups;
import dev.seedlog.group.classic.ClassicGroups;
import dev.seedlog.group.consumer.ConsumerGroups;
import dev.seedlog.group.share.ShareGroups;
import dev.seedlog.group.streams.StreamsGroups;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The supported group types. Each constant names the type's {@link Groups} implementation and its record types. */
enum GroupType {
    CLASSIC(ClassicGroups::new, List.of(CoordinatorRecordType.GROUP_METADATA)),
    CONSUMER(ConsumerGroups::new, ConsumerGroups.RECORD_TYPES),
    SHARE(ShareGroups::new, ShareGroups.RECORD_TYPES),
    STREAMS(StreamsGroups::new, StreamsGroups.RECORD_TYPES);

    /** The type of a group that a committed offset creates, as in Kafka. */
    static final GroupType OF_OFFSETS = CLASSIC;

    private final Function<GroupContext, Groups> factory;
    private final List<CoordinatorRecordType> recordTypes;

    GroupType(Function<GroupContext, Groups> factory, List<CoordinatorRecordType> recordTypes) {
        this.factory = factory;
        this.recordTypes = recordTypes;
    }

    Groups create(GroupContext context) {
        return factory.apply(context);
    }

    /** The type that writes such records; null for offsets, and for records that only Kafka 4.0 needs. */
    static @Nullable GroupType owning(CoordinatorRecordType recordType) {
        return Stream.of(values()).filter(type -> type.recordTypes.contains(recordType)).findFirst().orElse(null);
    }
}

package dev.seedlog.group.machine;

import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupEnv;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.Groups;
import dev.seedlog.group.classic.ClassicGroups;
import dev.seedlog.machine.MachineTimers;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The types of groups. Each has a package with its {@link Groups}, and one line here with its records. */
enum GroupType {
    CLASSIC(ClassicGroups::new, CoordinatorRecordType.GROUP_METADATA);

    /** The type of a group that a committed offset creates, as in Kafka. */
    static final GroupType OF_OFFSETS = CLASSIC;

    /** The constructor of a type's {@link Groups}. */
    interface Factory {
        Groups create(GroupConfig config, GroupEnv env, GroupStore store, MachineTimers<GroupRecord> timers,
                GroupCoordinatorMetrics metrics);
    }

    private final Factory factory;
    private final List<CoordinatorRecordType> recordTypes;

    GroupType(Factory factory, CoordinatorRecordType... recordTypes) {
        this.factory = factory;
        this.recordTypes = List.of(recordTypes);
    }

    Factory factory() {
        return factory;
    }

    /** The type that writes such records; null for offsets, and for types of groups that Seedlog lacks. */
    static @Nullable GroupType owning(CoordinatorRecordType recordType) {
        return Stream.of(values()).filter(type -> type.recordTypes.contains(recordType)).findFirst().orElse(null);
    }
}

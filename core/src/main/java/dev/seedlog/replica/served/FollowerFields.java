package dev.seedlog.replica.served;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.CompactedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.FollowerLowOnSpaceField;
import dev.seedlog.wire.message.FetchRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the tagged fields of a partition in a follower's fetch: whether the follower is low on disk space
 * ({@link FollowerLowOnSpaceField}), and how far it has compacted ({@link CompactedField}).
 */
public final class FollowerFields {

    /** A longer path is shortened to its last characters, because fetch sessions keep the field in memory. */
    private static final int MAX_PATH_LENGTH = 64;

    private FollowerFields() {
    }

    /**
     * The tagged fields for a follower's fetch. Internal topics report no shortage, because they may use the disk
     * reserve.
     */
    public static List<UnknownTaggedField> of(PartitionLog log) {
        boolean isShort = log.space().isShort() && !InternalTopics.contains(log.partition().topic());
        return fields(isShort ? log.space().directory() : null,
                log.config().compacts() ? new CompactedField(log.expiration().cleanOffset()) : null);
    }

    /** The tagged fields of a partition that a fetch session keeps. */
    public static List<UnknownTaggedField> retain(FetchRequest.FetchPartition partition) {
        return fields(directoryIn(partition), CompactedField.in(partition));
    }

    /** The offset up to which the follower has compacted. A Kafka follower only needs to have fetched the records. */
    public static long cleanOffsetIn(FetchRequest.FetchPartition partition) {
        CompactedField field = CompactedField.in(partition);
        return field == null ? partition.fetchOffset() : field.belowOffset();
    }

    /** The follower's log directory, for error messages; null unless it is low on disk space. */
    public static @Nullable String directoryIn(FetchRequest.FetchPartition partition) {
        FollowerLowOnSpaceField field = FollowerLowOnSpaceField.in(partition);
        return field == null ? null : field.directory();
    }

    private static List<UnknownTaggedField> fields(@Nullable String path, @Nullable CompactedField compacted) {
        if (path == null) {
            return compacted == null ? List.of() : Extension.fields(compacted);
        }
        String shortened = path.substring(Math.max(0, path.length() - MAX_PATH_LENGTH));
        return Extension.fields(new FollowerLowOnSpaceField(shortened), compacted);
    }
}

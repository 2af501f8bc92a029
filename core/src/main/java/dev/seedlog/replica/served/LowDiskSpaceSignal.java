package dev.seedlog.replica.served;

import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.FollowerLowOnSpaceField;
import dev.seedlog.wire.message.FetchRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the {@link FollowerLowOnSpaceField}, the Fetch field in which a follower reports that it is low on
 * disk space.
 */
public final class LowDiskSpaceSignal {

    /** A longer path is shortened to its last characters, because fetch sessions keep the field in memory. */
    private static final int MAX_PATH_LENGTH = 64;

    private LowDiskSpaceSignal() {
    }

    /**
     * The tagged fields for a follower's fetch. Internal topics report no shortage, because they may use the disk
     * reserve.
     */
    public static List<UnknownTaggedField> of(PartitionLog log) {
        return log.space().isShort() && !InternalTopics.contains(log.partition().topic())
                ? fields(log.space().directory()) : List.of();
    }

    /** The tagged fields of a partition that a fetch session keeps. */
    public static List<UnknownTaggedField> retain(FetchRequest.FetchPartition partition) {
        String directory = directoryIn(partition);
        return directory == null ? List.of() : fields(directory);
    }

    /** The follower's log directory, for error messages; null unless it is low on disk space. */
    public static @Nullable String directoryIn(FetchRequest.FetchPartition partition) {
        FollowerLowOnSpaceField field = FollowerLowOnSpaceField.in(partition);
        return field == null ? null : field.directory();
    }

    private static List<UnknownTaggedField> fields(String path) {
        return Extension
                .fields(new FollowerLowOnSpaceField(path.substring(Math.max(0, path.length() - MAX_PATH_LENGTH))));
    }
}

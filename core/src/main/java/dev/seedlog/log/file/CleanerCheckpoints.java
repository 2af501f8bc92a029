package dev.seedlog.log.file;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskDone;

/** Provides access to {@code cleaner-offset-checkpoint}, which records how far each log has been compacted. */
public interface CleanerCheckpoints {

    /** Returned for a log that has never been compacted. */
    long NEVER = -1;

    /** The offset up to which a log was compacted, or {@link #NEVER}. */
    long cleanedUpTo(TopicPartition partition);

    /**
     * Records that a log was compacted up to {@code offset}. Calls {@code done} asynchronously once that is durable.
     */
    void cleaned(TopicPartition partition, long offset, DiskDone done);
}

package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.file.LogFileNames;
import java.util.Locale;

/** The reason for quarantining a log at startup. The log's directory is renamed and never written to again. */
public enum QuarantineReason {

    /** The cluster metadata assigns no such replica to this broker: the topic is unknown or was reassigned. */
    NO_REPLICA("the metadata does not assign the partition to this broker"),
    /** A {@link #NO_REPLICA} log that is stale, because the broker has since had a newer log of the partition. */
    SUPERSEDED("this broker has a newer log of the partition"),
    /** The replica was moved to another log directory, and the process died before it deleted this log. */
    MOVED("the replica was moved to another log directory"),
    /** The log is a possibly incomplete future log whose source log has been lost. */
    UNFINISHED_COPY("it is an incomplete copy whose source log was lost"),
    /** The cluster metadata contains a different topic with the same name. */
    OTHER_TOPIC("the metadata has a different topic with the same name"),
    /** The log's topic id is unknown, so the log may belong to a deleted topic with the same name. */
    NO_TOPIC_ID("its topic id is unknown, because partition.metadata is missing or corrupt");

    private final String explanation;

    QuarantineReason(String explanation) {
        this.explanation = explanation;
    }

    /** Returns {@code otherwise}, or {@link #NO_TOPIC_ID} if the log's topic id is zero. */
    public static QuarantineReason of(Uuid topicId, QuarantineReason otherwise) {
        return topicId.isZero() ? NO_TOPIC_ID : otherwise;
    }

    /** The form of this reason that appears in a quarantined directory's name. */
    String inName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The common prefix of the names of a partition's directories that were quarantined for this reason. */
    public String namePrefix(TopicPartition partition) {
        String sample = LogFileNames.strayDirectory(partition, inName(), Uuid.ZERO);
        return sample.substring(0, sample.lastIndexOf(inName()) + inName().length());
    }

    @Override
    public String toString() {
        return explanation;
    }
}

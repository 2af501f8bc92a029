package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.file.LogFileNames;
import java.util.Locale;

/** The reason why a log is set aside at the start. Its directory is renamed, and never changed again. */
public enum StrayReason {

    /** The metadata has no replica of the partition here: the topic is unknown, or the replica was moved. */
    NO_REPLICA("the metadata assigns no replica of it to this broker"),
    /** The replica was moved to another log directory, and the process died before it deleted this log. */
    MOVED("the replica was moved to another log directory"),
    /** The original log of a copy is lost, and the copy may lack records. */
    UNFINISHED_COPY("it is a copy that was not complete when the log that it was made of was lost"),
    /** The metadata has another topic of this name. */
    OTHER_TOPIC("the metadata has another topic of that name"),
    /** Its topic id is unknown, so it may belong to a deleted topic with the same name. */
    NO_TOPIC_ID("its topic id is unknown, because partition.metadata is missing or damaged");

    private final String explanation;

    StrayReason(String explanation) {
        this.explanation = explanation;
    }

    /** Returns {@code otherwise}, or {@link #NO_TOPIC_ID} if the log's topic id is zero. */
    public static StrayReason of(Uuid topicId, StrayReason otherwise) {
        return topicId.isZero() ? NO_TOPIC_ID : otherwise;
    }

    /** The reason as a part of the directory's name. */
    String inName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether a set-aside directory is named after a partition and this reason. */
    public boolean isIn(String directoryName, TopicPartition partition) {
        String sample = LogFileNames.strayDirectory(partition, inName(), Uuid.ZERO);
        return directoryName.regionMatches(0, sample, 0, sample.lastIndexOf(inName()) + inName().length());
    }

    @Override
    public String toString() {
        return explanation;
    }
}

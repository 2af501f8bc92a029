package dev.seedlog.group;

import java.util.OptionalLong;

/** Tells the group coordinator how long the records that a committed offset refers to are kept. */
@FunctionalInterface
public interface TopicRetention {

    /** The topic's retention time on this broker; empty if its records never expire by age. */
    OptionalLong retentionMs(String topic);
}

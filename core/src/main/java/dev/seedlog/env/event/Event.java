package dev.seedlog.env.event;

/**
 * An immutable record of something that happened, such as an election or a truncation. Simulator reports print the
 * names of the record class and its components, so choose names that make sense to a reader of the report. A component
 * named {@code reason} is printed without its name.
 */
public interface Event {

    /** The entity, such as a partition or a group, on whose timeline this event appears. */
    Subject subject();

    /** An event that provides its own summary, because its record components are unsuitable for a report. */
    interface Summarized extends Event {
        /** The event in a few words, without its subject. */
        String summary();
    }
}

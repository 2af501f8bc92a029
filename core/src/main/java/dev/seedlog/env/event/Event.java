package dev.seedlog.env.event;

/**
 * Something that has happened, as an immutable record. A report of the simulator shows the name and the components of
 * the record, so their names are written for its readers. A component named {@code reason} is shown without its name.
 */
public interface Event {

    /** The thing whose story it belongs to. */
    Subject subject();

    /** An event whose components are not fit for a report. */
    interface Summarized extends Event {
        /** The event in a few words, without its subject. */
        String summary();
    }
}

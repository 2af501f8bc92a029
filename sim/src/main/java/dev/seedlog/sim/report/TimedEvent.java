package dev.seedlog.sim.report;

import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.simworld.engine.HostEvent;
import java.util.stream.Stream;

/**
 * A timestamped event in a simulation run.
 *
 * @param nanos the event's virtual time
 * @param node the node or client on which the event occurred, or one of the sources that {@link Timeline} names
 * @param event the event
 */
public record TimedEvent(long nanos, String node, Event event) {

    /** The subject of the event. A file in the directory of a log belongs to its partition. */
    public Subject subject() {
        return event instanceof HostEvent.FileChanged file ? subjectOfFile(file.path()) : event.subject();
    }

    /** The partition whose log has a file or directory; otherwise {@link Subject#THIS_NODE}. */
    public static Subject subjectOfFile(String path) {
        // The first name is that of a log directory, which may look like a partition.
        return Stream.of(path.split("/")).skip(2).flatMap(name -> Stream.ofNullable(LogFileNames.partitionOf(name)))
                .findFirst().map(Subject::of).orElse(Subject.THIS_NODE);
    }

    /** The event in the words of reports and pages, without its subject. */
    public String text() {
        return Abbreviations.apply(EventText.of(event));
    }

    /** The event with its subject in front, unless that is evident. */
    public String textWithSubject() {
        return prefix() + text();
    }

    String prefix() {
        return subject().name().isEmpty() ? "" : EventText.title(subject()) + ": ";
    }
}

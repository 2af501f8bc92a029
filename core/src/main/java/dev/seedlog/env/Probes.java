package dev.seedlog.env;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.LoggedEvent;
import org.slf4j.Logger;

/**
 * Hooks through which the simulator observes production code. Probes count how often rare code paths run; a probe that
 * no simulated run hits reveals a coverage gap. They also report events, leader changes and high watermarks, so that
 * the simulator can compare replicas.
 */
@FunctionalInterface
public interface Probes {

    /** Counts and reports nothing, as in production. */
    Probes NONE = id -> {};

    /** The rare path {@code id} ran. */
    void hit(String id);

    /** Logs an event with the logger of the caller, and passes it on. */
    default void report(Logger logger, LoggedEvent event) {
        event.log(logger);
        happened(event);
    }

    /** Passes on an event without logging it. */
    default void happened(Event event) {
        // Only the simulator keeps a timeline.
    }

    /** The hooks for the fetch path. */
    default FetchProbes fetches() {
        return FetchProbes.NONE;
    }

    /** An unexpected exception has failed a request ({@link RequestFailures}). */
    default void requestFailed(Throwable cause) {
        // Only the simulator ends its run.
    }

    /** The hooks for the memory and the work of client requests. */
    default LoadProbes load() {
        return LoadProbes.NONE;
    }

    /**
     * This broker has become the leader of a partition.
     *
     * @param directory the path of the partition's log
     */
    default void leads(Uuid topicId, String directory, int leaderEpoch) {
        // Only the simulator compares replicas.
    }

    /**
     * All records of a log below {@code highWatermark} are committed, and no transaction is open below {@code
     * lastStableOffset}.
     */
    default void committed(Uuid topicId, String directory, long highWatermark, long lastStableOffset) {
        // Only the simulator compares replicas.
    }

    /** A log's end offset or high watermark has been set. Reported immediately, in order with the events. */
    default void offsetsChanged(String directory, long endOffset, long highWatermark) {
        // Only the simulator validates traces.
    }

    /** The records of a log below {@code logStartOffset} are deleted. Their segments are still there. */
    default void deleted(Uuid topicId, String directory, long logStartOffset) {
        // Only the simulator checks retention.
    }

    /** A log again contains all records of a quarantined file, so the file is about to be renamed or deleted. */
    default void refetched(Uuid topicId, String directory, String fileName) {
        // Only the simulator compares the file with the log.
    }
}

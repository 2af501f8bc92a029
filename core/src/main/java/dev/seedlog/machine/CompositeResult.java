package dev.seedlog.machine;

import java.util.List;

/**
 * A command result that contains protocol messages or collections. A result of any other type, except for a message or
 * a collection itself, must be small or part of the stored state, because it is not charged to the {@link Requester}.
 */
public interface CompositeResult {

    /** The messages, collections, maps and other composite results that this result keeps in memory. */
    List<?> parts();
}

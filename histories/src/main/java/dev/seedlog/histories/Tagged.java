package dev.seedlog.histories;

/**
 * An EDN tagged value or symbol that the history reader does not interpret.
 *
 * @param tag the tag; empty for a symbol
 * @param value the value as it is written
 */
public record Tagged(String tag, Object value) {
}

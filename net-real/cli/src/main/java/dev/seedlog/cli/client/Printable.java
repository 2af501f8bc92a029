package dev.seedlog.cli.client;

/** A command result that can be printed as human-readable text or as JSON. */
public interface Printable {

    /**
     * The lines for people, each with its line break.
     *
     * @param styled whether escape sequences may emphasize headings
     */
    String text(boolean styled);

    /** The JSON text in one line. */
    String json();
}

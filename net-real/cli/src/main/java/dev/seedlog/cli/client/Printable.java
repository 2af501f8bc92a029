package dev.seedlog.cli.client;

/** The result of a command, for people and for programs. */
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

package dev.seedlog.cli.help;

/** Quotes text so that bash or zsh treats it as a single word. */
public final class ShellWord {

    private ShellWord() {
    }

    /** The text itself if a shell leaves it alone, or else in quotes. */
    public static String of(String text) {
        return text.matches("[\\w./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

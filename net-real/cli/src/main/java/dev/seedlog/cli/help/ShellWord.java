package dev.seedlog.cli.help;

/** Writes text as one word of bash or zsh. */
public final class ShellWord {

    private ShellWord() {
    }

    /** The text itself if a shell leaves it alone, or else in quotes. */
    public static String of(String text) {
        return text.matches("[\\w./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

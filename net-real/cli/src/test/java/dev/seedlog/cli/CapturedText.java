package dev.seedlog.cli;

import java.io.StringWriter;

/** Collects printed text, with LF line endings on every operating system. */
public final class CapturedText extends StringWriter {

    @Override
    public String toString() {
        return super.toString().replace(System.lineSeparator(), "\n");
    }
}

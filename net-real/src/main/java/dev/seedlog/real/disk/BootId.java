package dev.seedlog.real.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The host's boot id, as provided by Linux. */
final class BootId {

    /** The boot id; empty on other systems. */
    static final String OF_THIS_MACHINE = read(Path.of("/proc/sys/kernel/random/boot_id"));

    private static final int LONGEST = 100;

    private BootId() {
    }

    /** Reads the id; empty if the file does not exist or is invalid. */
    static String read(Path file) {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
            boolean plain = text.length() <= LONGEST
                    && text.chars().allMatch(c -> c == '-' || Character.digit(c, 16) >= 0);
            return plain ? text : "";
        } catch (IOException e) {
            return "";
        }
    }
}

package dev.seedlog.real.disk;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** The number of file descriptors that this process may have open. The JVM raises it to the hard limit at startup. */
final class DescriptorLimit {
    static final int VALUE = (int) Math.min(Integer.MAX_VALUE, read());

    private static final String LINE = "Max open files";

    private DescriptorLimit() {
    }

    /** Prefers the file of Linux, because the classes of JMX would delay the start. */
    private static long read() {
        try {
            String limits = Files.readString(Path.of("/proc/self/limits"));
            return Long.parseLong(limits.substring(limits.indexOf(LINE) + LINE.length()).strip().split(" ", 2)[0]);
        } catch (IOException | NumberFormatException e) {
            return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    && unix.getMaxFileDescriptorCount() > 0 ? unix.getMaxFileDescriptorCount() : Integer.MAX_VALUE;
        }
    }
}

package dev.seedlog.cli;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether the JVM is vulnerable to CVE-2026-114938. Affected JDK versions corrupt memory when they decode
 * malicious Base64, which clients can send before authenticating. The launcher script avoids the vulnerability with a
 * JVM option. A vulnerable node that was started without that option prints a warning.
 */
final class Base64Flaw {

    private static final String FLAG = "UseBASE64Intrinsics";
    /** Set by the launcher together with the option, because asking the JVM for its options takes 50 ms. */
    private static final String AVOIDED = "seedlog.base64.safe";
    private static final Runtime.Version FIRST_FIXED = Runtime.Version.parse("25.0.5.1");

    private Base64Flaw() {
    }

    /** The warning for this JVM; null if it is safe. */
    static @Nullable String warning() {
        Runtime.Version version = Runtime.version();
        if (!isIn(version) || Boolean.getBoolean(AVOIDED) || !usesIntrinsics()) {
            return null;
        }
        return "Java " + version + " can corrupt memory when a client sends malformed Base64 (CVE-2026-114938); update"
                + " it, or start with -XX:-" + FLAG + " as bin/seedlog does";
    }

    private static boolean usesIntrinsics() {
        try {
            return Boolean.parseBoolean(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption(FLAG).getValue());
        } catch (IllegalArgumentException e) {
            // Another JVM without this option.
            return false;
        }
    }

    /** Whether a supported Java version has the flaw. */
    static boolean isIn(Runtime.Version version) {
        return version.compareToIgnoreOptional(FIRST_FIXED) < 0;
    }
}

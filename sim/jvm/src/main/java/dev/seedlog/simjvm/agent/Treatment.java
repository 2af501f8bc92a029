package dev.seedlog.simjvm.agent;

import org.jspecify.annotations.Nullable;

/** The extent to which a class's bytecode is rewritten. Each level includes the preceding levels' changes. */
enum Treatment {
    /** Only the methods that hooks name. */
    NAMED_METHODS,
    /** Calls of hooked methods, and reads of hooked fields. */
    CALLS,
    /** Synchronized blocks, and exception handlers. */
    BLOCKS,
    /** Synchronized methods, static initializers, loops and logging. A loaded class cannot get this treatment. */
    APPLICATION;

    private static final String[] JDK_WITHOUT_BLOCKING =
            {"java/util/concurrent/ConcurrentHashMap", "java/util/concurrent/atomic/"};
    private static final String[] JDK_WITH_CALLS = {"java/util/concurrent/locks/", "java/util/Date", "java/time/Clock",
        "java/util/GregorianCalendar", "sun/util/locale/provider/CalendarProviderImpl", "java/util/Random",
        "java/util/SplittableRandom", "java/util/ImmutableCollections$", "java/lang/Throwable",
        "java/nio/file/TempFileHelper", "java/net/Socket", "java/net/ServerSocket"};
    private static final String[] JDK_WITH_BLOCKS = {"java/util/concurrent/", "java/util/Timer", "sun/net/www/http/",
        "sun/net/www/protocol/http"};
    /** The JDK's HTTP server and client, which have threads and timers like any library. */
    private static final String[] JDK_LIBRARIES = {"sun/net/httpserver/", "jdk/internal/net/http/"};
    /** Seedlog, its libraries, and the tools that run tests. */
    private static final String[] INFRASTRUCTURE = {"dev/seedlog/", "org/agrona/", "org/pcollections/",
        "org/objectweb/asm/", "org/slf4j/", "org/junit/", "net/jqwik/", "org/jacoco/", "net/bytebuddy/",
        "org/apache/maven/", "org/gradle/", "worker/org/gradle/", "com/intellij/", "jdk/", "sun/"};
    /** The applications of Seedlog's own tests. */
    private static final String OWN_APPLICATIONS = "dev/seedlog/app/";

    static Treatment of(String className, @Nullable ClassLoader loader) {
        if (loader != null && loader != ClassLoader.getPlatformClassLoader()) {
            return isIn(INFRASTRUCTURE, className) && !className.startsWith(OWN_APPLICATIONS) ? NAMED_METHODS
                    : APPLICATION;
        }
        if (isIn(JDK_LIBRARIES, className)) {
            return APPLICATION;
        }
        if (isIn(JDK_WITH_CALLS, className)) {
            return CALLS;
        }
        return isIn(JDK_WITH_BLOCKS, className) && !isIn(JDK_WITHOUT_BLOCKING, className) ? BLOCKS : NAMED_METHODS;
    }

    /** The treatment of one method. The other methods of Thread implement what the hooks fall back to. */
    Treatment ofMethod(String className, String name) {
        return className.equals("java/lang/Thread") && (name.equals("start") || name.equals("join")) ? CALLS : this;
    }

    boolean includes(Treatment other) {
        return compareTo(other) >= 0;
    }

    private static boolean isIn(String[] prefixes, String className) {
        for (String prefix : prefixes) {
            if (className.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}

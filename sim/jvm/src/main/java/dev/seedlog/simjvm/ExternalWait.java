package dev.seedlog.simjvm;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A blocking operation that the simulator does not intercept. A thread in such an operation never yields control, so
 * the simulated threads that could wake it cannot run.
 *
 * <p>These operations are recognized from the thread's stack, not from elapsed time or CPU usage. A thread that is
 * waiting for a CPU, a disk or the garbage collector is therefore not mistaken for a blocked thread.
 */
enum ExternalWait {
    NATIVE_TRANSPORT(".*\\.channel\\.(epoll|kqueue|uring)\\.Native\\.(epoll.*Wait|keventWait|ioUringEnter).*",
            "Netty's native transports use real sockets. Configure the NIO transport, or start the process from a main"
                    + " class without shareLibraries(), so that Netty is loaded inside the simulation."),
    REAL_SOCKET("sun\\.nio\\.ch\\.(W?EPoll\\.wait|KQueue\\.poll|Net\\.(poll|accept)|SocketDispatcher\\.read"
            + "|DatagramChannelImpl\\.receive).*",
            "The socket or selector was created outside the simulation. Create it inside the process."),
    JDK_WAIT("(java\\.lang\\.(Object\\.wait|Thread\\.sleep)|jdk\\.internal\\.misc\\.Unsafe\\.park).*",
            "This wait is not simulated. Use a java.util.concurrent class such as BlockingQueue, or replace the"
                    + " component with an in-memory fake.");

    private final Pattern nativeMethods;
    private final String remedy;

    ExternalWait(String nativeMethods, String remedy) {
        this.nativeMethods = Pattern.compile(nativeMethods);
        this.remedy = remedy;
    }

    /** Returns the operation in which a thread with this stack is blocked, if any. */
    static Optional<ExternalWait> of(StackTraceElement[] stack) {
        if (stack.length == 0 || !stack[0].isNativeMethod()) {
            return Optional.empty();
        }
        // The scheduler's own waits end as soon as the operating system runs the threads involved.
        if (Stream.of(stack).anyMatch(frame -> frame.getClassName().equals(SimulatedThread.class.getName()))) {
            return Optional.empty();
        }
        String method = stack[0].getClassName() + "." + stack[0].getMethodName();
        return Stream.of(values()).filter(wait -> wait.nativeMethods.matcher(method).matches()).findFirst();
    }

    String remedy() {
        return remedy;
    }
}

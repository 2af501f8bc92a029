package dev.seedlog.sim.driver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Starts processes that do not outlive this JVM. All methods are thread-safe.
 *
 * <p>A shutdown hook kills the remaining processes and their descendants. Hooks do not run after SIGKILL, so on Linux
 * hosts with {@code setpriv}, the kernel is also asked to kill each process when its parent exits.
 */
public final class ChildProcesses {

    private static final List<String> PREFIX = parentDeathPrefix();
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
    /** Linux sends the parent death signal when the parent thread exits, so this thread lives as long as the JVM. */
    private static final Executor PARENT = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "process-parent");
        thread.setDaemon(true);
        return thread;
    });

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(ChildProcesses::kill), "kill-children"));
    }

    private ChildProcesses() {
    }

    private static List<String> parentDeathPrefix() {
        List<String> prefix = List.of("setpriv", "--pdeathsig", "KILL");
        try {
            Process probe = new ProcessBuilder(concat(prefix, List.of("true"))).start();
            return probe.onExit().join().exitValue() == 0 ? prefix : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Starts a process without waiting for it. The builder must not be reused. */
    public static Process start(ProcessBuilder builder) {
        builder.command(concat(PREFIX, builder.command()));
        return CompletableFuture.supplyAsync(() -> {
            try {
                Process process = builder.start();
                RUNNING.add(process);
                process.onExit().thenAccept(RUNNING::remove);
                return process;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, PARENT).join();
    }

    /** Sends SIGKILL to a process and its descendants, and waits for the process to exit, even if interrupted. */
    public static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }

    /** Returns the path of a program in the current JDK, such as {@code java}. */
    public static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /** Sends a signal, such as {@code STOP}, unless the process has exited. */
    static void signal(Process process, String name) {
        if (process.isAlive()) {
            start(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())).onExit().join();
        }
    }

    static List<String> concat(List<String> command, List<String> arguments) {
        return Stream.concat(command.stream(), arguments.stream()).toList();
    }
}

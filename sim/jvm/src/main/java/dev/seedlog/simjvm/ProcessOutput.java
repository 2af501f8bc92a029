package dev.seedlog.simjvm;

import dev.seedlog.simjvm.hook.ScheduledThread;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;

/**
 * Captures standard output and attributes each line to the simulated process that printed it. A library may keep a
 * reference to this stream after the run has ended.
 */
final class ProcessOutput extends OutputStream {

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final PrintStream outside;

    ProcessOutput(PrintStream outside) {
        this.outside = outside;
    }

    @Override
    public void write(int next) {
        if (!(ScheduledThread.current() instanceof SimulatedThread writer)) {
            outside.write(next);
        } else if (next == '\n') {
            writer.process().observer().onLog(Level.INFO, "", line.toString(StandardCharsets.UTF_8).stripTrailing());
            line.reset();
        } else {
            line.write(next);
        }
    }
}

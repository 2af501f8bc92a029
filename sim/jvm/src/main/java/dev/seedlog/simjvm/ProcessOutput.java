package dev.seedlog.simjvm;

import dev.seedlog.simjvm.hook.Baton;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;

/** Passes lines of standard output to the process that prints them. A library may keep the stream beyond its run. */
final class ProcessOutput extends OutputStream {

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final PrintStream outside;

    ProcessOutput(PrintStream outside) {
        this.outside = outside;
    }

    @Override
    public void write(int next) {
        if (!(Baton.current() instanceof SimulatedThread writer)) {
            outside.write(next);
        } else if (next == '\n') {
            writer.process().observer().onLog(Level.INFO, "", line.toString(StandardCharsets.UTF_8).stripTrailing());
            line.reset();
        } else {
            line.write(next);
        }
    }
}

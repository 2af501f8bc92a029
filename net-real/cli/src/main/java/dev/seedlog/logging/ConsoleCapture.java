package dev.seedlog.logging;

import dev.seedlog.real.plugin.PluginSecrets;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.function.IntSupplier;

/**
 * Turns writes to {@code System.out} and {@code System.err} into redacted and escaped log lines. This covers plugins
 * that bypass SLF4J: {@code java.util.logging}, other console loggers, printed stack traces and uncaught exceptions.
 */
public final class ConsoleCapture {

    private static final int MAX_LINE_BYTES = 64 * 1024;

    private ConsoleCapture() {
    }

    /** Captures the output of all threads while a task runs. References to the original streams keep working. */
    public static int during(IntSupplier task) {
        // The log must take its reference to the original stream first.
        LogOutput.current();
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(new PrintStream(new LineCollector("stdout"), false, Charset.defaultCharset()));
        System.setErr(new PrintStream(new LineCollector("stderr"), false, Charset.defaultCharset()));
        try {
            return task.getAsInt();
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    /** Logs a line when a write ends with a line break. Line breaks in the middle of a write are escaped. */
    private static final class LineCollector extends OutputStream {
        private final String name;
        /** Each thread has its own line, because the secrets to redact depend on the thread. */
        private final ThreadLocal<ByteArrayOutputStream> pending = ThreadLocal.withInitial(ByteArrayOutputStream::new);

        LineCollector(String name) {
            this.name = name;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            ByteArrayOutputStream line = pending.get();
            line.write(bytes, offset, Math.min(length, MAX_LINE_BYTES - line.size()));
            if (length > 0 && bytes[offset + length - 1] == '\n') {
                pending.remove();
                String text = PluginSecrets.redact(line.toString(Charset.defaultCharset())).stripTrailing();
                LogOutput.current().printCaptured(name, text);
            }
        }
    }
}

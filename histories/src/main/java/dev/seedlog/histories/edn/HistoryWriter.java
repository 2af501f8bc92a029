package dev.seedlog.histories.edn;

import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;

/**
 * Writes a history as EDN, one entry per line. Map keys have a fixed order, so equal histories produce identical files.
 * Pairs are written as vectors, so that external checkers can read them.
 */
public final class HistoryWriter implements OpSink, Closeable {

    private final Writer out;

    /** {@link #close} closes the stream. */
    public HistoryWriter(OutputStream out) {
        this.out = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
    }

    /**
     * Writes an operation.
     *
     * @throws UncheckedIOException if the stream fails
     */
    @Override
    public void accept(Op op) {
        try {
            out.append(text(op)).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the buffer to the stream. */
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** Formats an operation as in the file, without the line break. */
    public static String text(Op op) {
        return EdnPrinter.print(OpEncoder.encode(op));
    }
}

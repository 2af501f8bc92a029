package dev.seedlog.sim.cli;

import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** A file input stream that exposes its read progress to other threads. Only bulk reads are counted. */
final class MeasuredInput extends FilterInputStream {

    private final long sizeBytes;
    private final AtomicLong readBytes = new AtomicLong();

    MeasuredInput(Path file) throws IOException {
        super(Files.newInputStream(file));
        this.sizeBytes = Files.size(file);
    }

    /** The part that has been read, from 0 to 1. */
    double partRead() {
        return (double) readBytes.get() / Math.max(1, sizeBytes);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = super.read(bytes, offset, length);
        readBytes.addAndGet(Math.max(0, read));
        return read;
    }
}

package dev.seedlog.real.disk;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.WindowsHandles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file channel whose handle can be closed and reopened while other threads use the channel. Only the operations that
 * {@link RealDisk} needs are supported.
 *
 * <p>If the file is deleted or replaced, the channel continues with a hard link in the temporary directory, or with a
 * copy if that directory is on another drive. The operating system deletes the link or copy when the handle is closed.
 */
final class ReopenableChannel extends FileChannel implements WindowsHandles.Handle {

    private static final Logger LOG = LoggerFactory.getLogger(ReopenableChannel.class);

    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Lock inUse = lock.readLock();
    private final boolean isWritable;
    private final WindowsFiles files;
    private final WindowsHandles.Registration registration;
    /** Replaced only under the write lock. Stays closed if reopening failed, so that all later operations fail. */
    private FileChannel delegate;
    /** The position to restore, while the channel is suspended. */
    private long savedPosition;
    /** The link or copy, while the channel is suspended for the removal of its file. */
    private @Nullable Path preserved;

    ReopenableChannel(WindowsFiles files, Path file, FileChannel delegate, boolean isWritable) {
        this.files = files;
        this.delegate = delegate;
        this.isWritable = isWritable;
        this.registration = files.register(file, this);
    }

    @Override
    public void suspend(String path, boolean isRemoved) {
        boolean isSuspended = false;
        lock.writeLock().lock();
        try {
            savedPosition = delegate.position();
            preserved = isRemoved ? preserve(Path.of(path)) : null;
            delegate.close();
            isSuspended = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            if (!isSuspended) {
                lock.writeLock().unlock();
            }
        }
    }

    private static Path preserve(Path file) throws IOException {
        Path target = Path.of(System.getProperty("java.io.tmpdir"), "seedlog-deleted-" + UUID.randomUUID());
        try {
            return Files.createLink(target, file);
        } catch (IOException e) {
            return Files.copy(file, target);
        }
    }

    @Override
    public void resume(@Nullable String path) {
        try {
            OpenOption mode = isWritable ? StandardOpenOption.WRITE : StandardOpenOption.READ;
            delegate = Platform.retryWhileInUse(() -> path != null ? open(Path.of(path), StandardOpenOption.READ, mode)
                    : open(requireNonNull(preserved), StandardOpenOption.READ, mode,
                            StandardOpenOption.DELETE_ON_CLOSE));
            delegate.position(savedPosition);
        } catch (IOException e) {
            CloseHelper.quietClose(delegate);
            LOG.error("Failed to reopen {} after a rename or deletion", path != null ? path : preserved, e);
        } finally {
            lock.writeLock().unlock();
        }
        if (preserved != null && (path != null || !delegate.isOpen()) && !preserved.toFile().delete()) {
            LOG.warn("Failed to delete the temporary file {}", preserved);
        }
    }

    @Override
    protected void implCloseChannel() throws IOException {
        synchronized (files) {
            registration.cancel();
            delegate.close();
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        inUse.lock();
        try {
            return delegate.read(target, position);
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public int read(ByteBuffer target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        inUse.lock();
        try {
            return delegate.write(source);
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        inUse.lock();
        try {
            return delegate.write(source, position);
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        inUse.lock();
        try {
            return delegate.write(sources, offset, length);
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public long position() {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileChannel position(long position) throws IOException {
        inUse.lock();
        try {
            delegate.position(position);
            return this;
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public long size() throws IOException {
        inUse.lock();
        try {
            return delegate.size();
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        inUse.lock();
        try {
            delegate.truncate(size);
            return this;
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public void force(boolean withMetadata) throws IOException {
        inUse.lock();
        try {
            delegate.force(withMetadata);
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        inUse.lock();
        try {
            return delegate.transferTo(position, count, target);
        } finally {
            inUse.unlock();
        }
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long position, long size, boolean isShared) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock tryLock(long position, long size, boolean isShared) {
        throw new UnsupportedOperationException();
    }
}

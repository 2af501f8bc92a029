package dev.seedlog.real;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.OpenMode;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import org.agrona.DirectBuffer;

/**
 * Measures what TLS costs: the CPU seconds of the sending and of the receiving shard for each GB of a file that is sent
 * over loopback, in plain text and over TLS, and those of the bare SSLEngine for the same bytes.
 *
 * <p>Arguments: pairs of runs, megabytes in each.
 */
public final class TlsMeasurement {

    private static final int REGION_BYTES = 1024 * 1024;
    private static final int RECORD_BYTES = 16 * 1024;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final com.sun.management.ThreadMXBean THREADS =
            (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

    private TlsMeasurement() {
    }

    /** Runs the measurement. */
    public static void main(String[] arguments) throws Exception {
        int pairs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
        long bytes = (arguments.length > 1 ? Long.parseLong(arguments[1]) : 500) * REGION_BYTES;
        Path file = Files.createTempFile("seedlog-measurement-", "");
        Files.write(file, new byte[64 * REGION_BYTES]);
        TlsConfig tls = TestCertificates.get().config(TestCertificates.get().node());
        for (int i = 0; i < pairs; i++) {
            print("plain    ", transfer(file, null, bytes), bytes);
            print("TLS      ", transfer(file, tls, bytes), bytes);
            print("SSLEngine", engines(tls, bytes), bytes);
        }
        Files.delete(file);
    }

    private static void print(String what, long[] nanos, long bytes) {
        double gigabytes = bytes / 1e9;
        System.out.printf(Locale.ROOT, "%s  sender %.2f  receiver %.2f CPU s/GB  %d bytes allocated/MB%n", what,
                nanos[0] / NANOS_PER_SECOND / gigabytes, nanos[1] / NANOS_PER_SECOND / gigabytes,
                (long) (nanos[2] / (bytes / 1e6)));
    }

    /** The CPU time of both shards, and the allocated bytes of the sender. */
    private static long[] transfer(Path file, TlsConfig tls, long bytes) throws Exception {
        Shard receiver = new Shard(tls, file, bytes, null);
        RealNode to = RealNode.start(RealNodeOptions.named("receiver"), receiver::on, receiver);
        receiver.ready.await();
        Shard sender = new Shard(tls, file, bytes, receiver.address);
        RealNode from = RealNode.start(RealNodeOptions.named("sender"), sender::on, sender);
        receiver.done.await();
        long[] result = {THREADS.getThreadCpuTime(sender.thread) - sender.cpuNanos,
            THREADS.getThreadCpuTime(receiver.thread) - receiver.cpuNanos,
            THREADS.getThreadAllocatedBytes(sender.thread) - sender.allocated};
        from.close();
        to.close();
        return result;
    }

    private static long[] engines(TlsConfig config, long bytes) throws Exception {
        dev.seedlog.real.tls.TlsContexts contexts = new dev.seedlog.real.tls.TlsContexts("bare");
        contexts.use("bare", config);
        SSLEngine client = contexts.get("bare").clientEngine(new HostPort("localhost", 1));
        SSLEngine server = contexts.get("bare").serverEngine();
        contexts.stop();
        ByteBuffer wire = ByteBuffer.allocate(4 * RECORD_BYTES);
        ByteBuffer back = ByteBuffer.allocate(4 * RECORD_BYTES);
        ByteBuffer plain = ByteBuffer.allocate(2 * RECORD_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        for (int i = 0; i < 50; i++) {
            step(client, back, wire, plain);
            step(server, wire, back, plain);
        }
        ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);
        long wrapped = 0;
        long unwrapped = 0;
        wire.clear();
        for (long sent = 0; sent < bytes; sent += RECORD_BYTES) {
            long begin = THREADS.getCurrentThreadCpuTime();
            client.wrap(record.clear(), wire.clear());
            long middle = THREADS.getCurrentThreadCpuTime();
            server.unwrap(wire.flip(), plain.clear());
            wrapped += middle - begin;
            unwrapped += THREADS.getCurrentThreadCpuTime() - middle;
        }
        return new long[] {wrapped, unwrapped, 0};
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plain) throws Exception {
        while (true) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (status == HandshakeStatus.NEED_WRAP) {
                engine.wrap(ByteBuffer.allocate(0), out);
            } else {
                in.flip();
                int before = in.remaining();
                if (before > 0) {
                    engine.unwrap(in, plain.clear());
                }
                int after = in.remaining();
                in.compact();
                if (before == after) {
                    return;
                }
            }
        }
    }

    /** One end of the connection. */
    private static final class Shard implements ShardProgram, ConnectionHandler, NodeListener {
        private final TlsConfig tls;
        private final Path file;
        private final long bytes;
        private final HostPort to;
        private final CountDownLatch ready = new CountDownLatch(1);
        private final CountDownLatch done = new CountDownLatch(1);
        private final AtomicLong received = new AtomicLong();
        private volatile HostPort address;
        private volatile long thread;
        private volatile long cpuNanos;
        private volatile long allocated;
        private ShardEnv env;
        private NodeControl control;
        private DiskFile source;
        private Connection connection;
        private long sent;

        Shard(TlsConfig tls, Path file, long bytes, HostPort to) {
            this.tls = tls;
            this.file = file;
            this.bytes = bytes;
            this.to = to;
        }

        ShardProgram on(ShardEnv shard, NodeControl node) {
            env = shard;
            control = node;
            thread = Thread.currentThread().threadId();
            return this;
        }

        @Override
        public void start() {
            if (tls != null) {
                env.network().useTls("T", tls);
            }
            if (to == null) {
                HostPort any = new HostPort("127.0.0.1", 0);
                control.ready((tls == null ? env.network().listen(any, accepted -> this)
                        : env.network().listen(any, "T", accepted -> this)).boundTo());
            } else {
                source = env.disk().open(file.toString(), OpenMode.READ_WRITE);
                connection = tls == null ? env.network().connect(to, this) : env.network().connect(to, "T", this);
            }
            cpuNanos = THREADS.getCurrentThreadCpuTime();
            allocated = THREADS.getThreadAllocatedBytes(thread);
        }

        @Override
        public void onConnected() {
            onWritable();
        }

        @Override
        public void onWritable() {
            while (sent < bytes) {
                Outbound message = new Outbound().add(source.region(sent % (64L * REGION_BYTES), REGION_BYTES));
                if (!connection.trySend(message)) {
                    message.releaseRegions();
                    return;
                }
                sent += REGION_BYTES;
            }
        }

        @Override
        public void onBytes(DirectBuffer buffer, int offset, int length) {
            if (received.addAndGet(length) == bytes) {
                done.countDown();
            }
        }

        @Override
        public void onClosed(CloseReason why) {
            // The measurement is over.
        }

        @Override
        public void onMail(int fromShard, ShardMessage message) {
            throw new IllegalStateException("there is one shard");
        }

        @Override
        public void endTurn() {
            // Nothing is written.
        }

        @Override
        public void stop() {
            control.stopped();
        }

        @Override
        public void ready(HostPort bootstrap) {
            address = bootstrap;
            ready.countDown();
        }

        @Override
        public void fatal(int exitStatus, String why) {
            throw new IllegalStateException(why);
        }

        @Override
        public void stopped() {
            // The measurement is over.
        }
    }
}

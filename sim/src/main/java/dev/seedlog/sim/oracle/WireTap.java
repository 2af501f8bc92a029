package dev.seedlog.sim.oracle;

import static java.util.Objects.requireNonNull;

import dev.seedlog.sim.cluster.FrameSplitter;
import dev.seedlog.simworld.IoObserver;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the requests of some APIs and their responses, as they leave their senders. It passes them on after the
 * current event of the world, when the turn that has sent them has also reported its commits.
 */
public final class WireTap implements IoObserver {

    private static final int MAX_DECODED_BYTES = 1 << 22;

    private final SimWorld world;
    private final Set<Api> apis;
    private final int maxFrameBytes;
    private final Consumer<Exchange> receiver;
    private final Long2ObjectHashMap<Tap> taps = new Long2ObjectHashMap<>();
    private final Deque<Exchange> sent = new ArrayDeque<>();
    private String sender = "";

    /** Decodes the messages of these APIs that have at most {@code maxFrameBytes}. */
    public WireTap(SimWorld world, Set<Api> apis, int maxFrameBytes, Consumer<Exchange> receiver) {
        this.maxFrameBytes = maxFrameBytes;
        this.world = world;
        this.apis = apis;
        this.receiver = receiver;
    }

    @Override
    public void onSent(long connection, boolean byOpener, String from, String to, byte[] bytes) {
        Tap tap = taps.get(connection);
        if (tap == null) {
            Deque<Pending> pending = new ArrayDeque<>();
            tap = new Tap(new FrameSplitter(new Requests(pending)), new FrameSplitter(new Responses(pending)));
            taps.put(connection, tap);
        }
        sender = from;
        (byOpener ? tap.requests : tap.responses).add(bytes);
    }

    @Override
    public void onClosed(long connection) {
        taps.remove(connection);
    }

    @Override
    public void afterEvent() {
        while (!sent.isEmpty()) {
            receiver.accept(sent.remove());
        }
    }

    /** Returns null if the frame is malformed: hostile clients send anything, and SASL tokens may have no header. */
    private static @Nullable WireMessage decode(ByteBuffer frame, Function<WireReader, WireMessage> reader) {
        try {
            return reader.apply(new WireReader().wrap(new UnsafeBuffer(frame), 0, frame.capacity())
                    .limitMemory(MAX_DECODED_BYTES));
        } catch (WireFormatException | UnsupportedVersionException e) {
            return null;
        }
    }

    private record Tap(FrameSplitter requests, FrameSplitter responses) {
    }

    /** A request without a response yet. Most are not decoded. */
    private record Pending(int correlationId, short version, @Nullable Exchange decoded) {
    }

    private final class Requests implements FrameSplitter.Receiver {
        private final Deque<Pending> pending;

        Requests(Deque<Pending> pending) {
            this.pending = pending;
        }

        @Override
        public boolean wants(ByteBuffer head, int sizeBytes) {
            if (sizeBytes < FrameSplitter.HEAD_BYTES) {
                return false;
            }
            boolean isWanted = sizeBytes <= maxFrameBytes && apis.contains(Api.forId(head.getShort(0)));
            if (!isWanted) {
                add(head, null);
            }
            return isWanted;
        }

        @Override
        public void onFrame(ByteBuffer frame) {
            Api api = requireNonNull(Api.forId(frame.getShort(0)));
            short version = frame.getShort(Short.BYTES);
            WireMessage request = decode(frame, in -> {
                RequestHeader.read(in, api.requestHeaderVersion(version));
                return api.readRequest(in, version);
            });
            add(frame, request == null ? null : new Exchange(sender, api, world.nowNanos(), request, null));
        }

        private void add(ByteBuffer head, @Nullable Exchange decoded) {
            pending.add(new Pending(head.getInt(2 * Short.BYTES), head.getShort(Short.BYTES), decoded));
            if (decoded != null) {
                sent.add(decoded);
            }
        }
    }

    private final class Responses implements FrameSplitter.Receiver {
        private final Deque<Pending> pending;
        private @Nullable Pending current;

        Responses(Deque<Pending> pending) {
            this.pending = pending;
        }

        /** Responses have the order of their requests, but a request with acks=0 gets none. */
        @Override
        public boolean wants(ByteBuffer head, int sizeBytes) {
            do {
                current = sizeBytes < Integer.BYTES ? null : pending.poll();
            } while (current != null && current.correlationId != head.getInt(0));
            return current != null && current.decoded != null && sizeBytes <= maxFrameBytes;
        }

        @Override
        public void onFrame(ByteBuffer frame) {
            short version = requireNonNull(current).version;
            Exchange asked = requireNonNull(current.decoded);
            WireMessage response = decode(frame, in -> {
                ResponseHeader.read(in, asked.api().responseHeaderVersion(version));
                return asked.api().readResponse(in, version);
            });
            if (response != null) {
                sent.add(new Exchange(sender, asked.api(), asked.requestNanos(), asked.request(), response));
            }
        }
    }
}

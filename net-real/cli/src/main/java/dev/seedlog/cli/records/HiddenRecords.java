package dev.seedlog.cli.records;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.client.admin.BatchCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.record.RecordReader;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Finds the offset at which {@code consume --until} can stop without missing a committed record.
 *
 * <p>A consumer of committed records cannot read past the first open transaction, although other producers may have
 * committed records behind it. Stopping there would silently truncate a copy or a backup. Most transactions end within
 * moments, so the command first waits for such a transaction, and fails only if it stays open for {@code --timeout}.
 */
final class HiddenRecords {

    private static final long POLL_MS = 100;

    private final ClientSession session;
    /** Belongs to the event loop. */
    @LateInit
    private RecordReader reader;

    HiddenRecords(ClientSession session) {
        this.session = session;
        session.execute(clients -> reader = new RecordReader(clients.codecs()));
    }

    /**
     * The offsets of a partition when the command started.
     *
     * @param start the first offset to print
     * @param end the offset before which the user wants to stop, at most the high watermark
     */
    record Range(long start, long end, long lastStableOffset, long highWatermark) {
    }

    /**
     * Returns an offset that the consumer can reach, and that no committed record of the range follows.
     *
     * @throws CommandFailure if an open transaction keeps hiding such a record
     */
    long reachableEnd(TopicPartition partition, Range range) {
        long stable = range.lastStableOffset();
        long deadlineNanos = System.nanoTime() + session.timeout().toNanos();
        while (stable < range.end()) {
            OptionalLong hidden = firstCommitted(partition, Math.max(stable, range.start()), range);
            if (hidden.isEmpty()) {
                return stable;
            }
            stable = awaitStable(partition, hidden.getAsLong(), deadlineNanos);
        }
        return range.end();
    }

    /** Returns the last stable offset once it has passed a record. */
    private long awaitStable(TopicPartition partition, long hidden, long deadlineNanos) {
        while (true) {
            long stable = session.call("get the offsets of " + partition,
                    RecordCalls.offset(partition, RecordCalls.LATEST, true));
            if (stable > hidden) {
                return stable;
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CommandFailure(CommandFailure.Kind.UNAVAILABLE, "an open transaction at offset " + stable
                        + " of " + partition + " hides committed records, such as offset " + hidden + "; wait until it"
                        + " ends, or use --read-uncommitted, which also prints aborted and open transactions");
            }
            if (!session.sleep(POLL_MS)) {
                throw new CommandFailure(CommandFailure.Kind.INTERRUPTED, "interrupted");
            }
        }
    }

    /** The offset of a committed record in the range. A transaction's marker can come after the range. */
    private OptionalLong firstCommitted(TopicPartition partition, long from, Range range) {
        Map<Long, Long> openByProducer = new TreeMap<>();
        long position = from;
        while (position < range.highWatermark() && (position < range.end() || !openByProducer.isEmpty())) {
            List<BatchCalls.Batch> batches =
                    session.call("fetch " + partition, BatchCalls.describe(partition, position, () -> reader));
            for (BatchCalls.Batch batch : batches) {
                long offset = Math.max(position, batch.baseOffset());
                position = batch.nextOffset();
                Long committed = switch (batch.kind()) {
                    case PLAIN -> offset < range.end() ? Long.valueOf(offset) : null;
                    case COMMIT -> openByProducer.remove(batch.producerId());
                    case ABORT -> {
                        openByProducer.remove(batch.producerId());
                        yield null;
                    }
                    case TRANSACTIONAL -> {
                        if (offset < range.end()) {
                            openByProducer.putIfAbsent(batch.producerId(), offset);
                        }
                        yield null;
                    }
                    case EMPTY -> null;
                };
                if (committed != null) {
                    return OptionalLong.of(committed);
                }
            }
        }
        return OptionalLong.empty();
    }
}

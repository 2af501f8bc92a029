package dev.seedlog.cli.records;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.SessionProgram;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.client.range.RangeConsumer;
import dev.seedlog.client.range.RangeListener;
import dev.seedlog.client.range.RangeSettings;
import dev.seedlog.record.HeaderCursor;
import dev.seedlog.record.RecordHeader;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code consume}. The session's event loop prints the records, so a slow reader of the output slows down
 * the fetches, and no offset is committed before its record is written.
 */
final class ConsumeRun implements RangeListener {

    private static final int MAX_WAIT_MS = 500;
    private static final int FETCH_BYTES = 8 * 1024 * 1024;
    private static final int PARTITION_FETCH_BYTES = 1024 * 1024;
    private static final long RETRY_BACKOFF_NANOS = Nanos.ofMillis(100);

    private final ClientSession session;
    private final RangeSettings settings;
    private final RecordPrinter printer;
    private final Consumer<String> warnings;
    private final CompletableFuture<List<CommandFailure>> closed = new CompletableFuture<>();

    /** These belong to the event loop. */
    private final List<CommandFailure> failures = new ArrayList<>();
    @LateInit
    private SessionProgram clients;
    @LateInit
    private RangeConsumer consumer;
    private long printed;
    private long printedAtLastCheck;
    private boolean hasOutputFailed;
    private boolean hasWarnedOfStall;

    ConsumeRun(ClientSession session, RangeSettings settings, RecordPrinter printer, Consumer<String> warnings) {
        this.session = session;
        this.settings = settings;
        this.printer = printer;
        this.warnings = warnings;
    }

    /**
     * Prints the records, and returns at the end of their range.
     *
     * @throws CommandFailure if the run ends in another way
     */
    void consume(boolean readCommitted) {
        // An idle partition must get several responses before it would count as stalled.
        int maxWaitMs = (int) Math.min(MAX_WAIT_MS, session.timeout().toMillis() / 4);
        FetcherSettings fetching = new FetcherSettings(maxWaitMs, 1, FETCH_BYTES, PARTITION_FETCH_BYTES, false,
                RETRY_BACKOFF_NANOS, readCommitted, "");
        session.execute(started -> {
            clients = started;
            consumer = new RangeConsumer(clients.env(), clients.cluster(), settings, fetching,
                    new RecordReader(clients.codecs()), this);
        });
        session.awaitUntil(closed::isDone, this::describeWait);
        if (!closed.isDone()) {
            CommandFailure interrupted = new CommandFailure(CommandFailure.Kind.INTERRUPTED, "interrupted");
            session.execute(unused -> fail(interrupted));
            if (!session.awaitUntil(closed::isDone, ClientSession.GRACE_AFTER_INTERRUPT)) {
                throw new CommandFailure(interrupted.kind(), "interrupted"
                        + (settings.group() == null ? "" : "; the last offsets may not be committed"));
            }
        }
        CommandFailure.throwAll(closed.join());
    }

    /** Null if records were printed since the last call. */
    private @Nullable String describeWait() {
        if (printed > printedAtLastCheck) {
            printedAtLastCheck = printed;
            return null;
        }
        if (consumer.isJoining()) {
            return "to " + action(null);
        }
        return settings.ends().isEmpty() ? "for new records; Ctrl-C ends the command" : "for the records up to --until";
    }

    @Override
    public void onRecord(TopicPartition partition, RecordReader record) {
        List<RecordHeader> headers = new ArrayList<>();
        for (HeaderCursor header = record.headers(); header.next();) {
            headers.add(new RecordHeader(header.key(), header.value()));
        }
        try {
            printer.print(partition, record.offset(), new ProducerRecord(++printed, partition.partition(),
                    record.timestamp(), record.key(), record.value(), headers));
        } catch (IOException e) {
            onOutputFailed(e);
        }
    }

    @Override
    public boolean flush() {
        try {
            printer.flush();
        } catch (IOException e) {
            onOutputFailed(e);
        }
        hasWarnedOfStall = false;
        return !hasOutputFailed;
    }

    private void onOutputFailed(IOException cause) {
        hasOutputFailed = true;
        fail(CommandFailure.ofOutput(cause));
    }

    @Override
    public void onOutOfRange(TopicPartition partition, long position) {
        warnings.accept(partition + " does not have offset " + position + "; continuing at its start");
    }

    @Override
    public void onTruncated(TopicPartition partition, long offset) {
        warnings.accept(partition + " was truncated to offset " + offset + " and lost records that were printed");
    }

    @Override
    public void onStalled(@Nullable TopicPartition partition, ErrorCode error) {
        CommandFailure stall = error != ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE
                ? clients.failure(action(partition), error, null)
                : new CommandFailure(CommandFailure.Kind.UNAVAILABLE, "cannot " + action(partition) + ": its leader has"
                        + " the records, but sends none; its log says whether an object store fails");
        if (partition != null && !clients.cluster().view().knows(partition.topic())) {
            fail(CommandFailure.failed("topic '" + partition.topic() + "' was deleted"));
        } else if (!settings.ends().isEmpty() || settings.maxRecords() != Long.MAX_VALUE) {
            // A script waits for the end of this command.
            fail(stall);
        } else if (!hasWarnedOfStall) {
            hasWarnedOfStall = true;
            warnings.accept(stall.getMessage() + "; still trying");
        }
    }

    @Override
    public void onFailed(@Nullable TopicPartition partition, ErrorCode error, @Nullable String message) {
        boolean isStored = error == ErrorCode.CORRUPT_MESSAGE && message == null;
        fail(clients.failure(action(partition), error,
                isStored ? "its leader cannot read the records; its log names the file or object" : message));
    }

    @Override
    public void onClosed(ErrorCode commitError) {
        if (commitError != ErrorCode.NONE) {
            failures.add(clients.failure("commit the last offsets, so the group may get records again", commitError,
                    null));
        }
        closed.complete(List.copyOf(failures));
        session.signal();
    }

    private String action(@Nullable TopicPartition partition) {
        return partition == null ? "join group '" + requireNonNull(settings.group()).groupId() + "'"
                : "fetch " + partition;
    }

    private void fail(CommandFailure failure) {
        if (failures.isEmpty()) {
            failures.add(failure);
        }
        consumer.close();
    }
}

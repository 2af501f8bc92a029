package dev.seedlog.replica.leader;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.Clock;
import dev.seedlog.env.WorkTime;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.BatchRewriter;
import dev.seedlog.record.BatchValidation;
import dev.seedlog.record.BatchValidator;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.TimestampType;
import dev.seedlog.request.TurnBudget;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates a produced batch, and rewrites it if the topic requires a different encoding, such as a different
 * compression type. Both steps can pause after a bounded amount of work and continue in a later event loop iteration.
 * The object is reused for the next batch.
 */
final class BatchPreparation {
    private static final Logger LOG = LoggerFactory.getLogger(BatchPreparation.class);

    private final RepeatedEvents nodeRejections = new RepeatedEvents(LOG::warn);
    private final Codecs codecs;
    private final Clock clock;
    private final ProduceMetrics metrics;
    private final TurnBudget budget;
    /** Whether a batch that needs more than one slice is abandoned, and starts over in another instance. */
    private final boolean isSingleSlice;
    private final BatchValidator validator;
    private final RecordBatch batch = new RecordBatch();

    @LateInit
    private String topic;
    private BufferSlice received = BufferSlice.EMPTY;
    @LateInit
    private TopicSettings settings;
    /** Null until the batch is validated. */
    private @Nullable BatchValidation validation;
    /** Null unless the batch is being rewritten. */
    private @Nullable BatchRewriter rewriter;
    private long rewriteNanos;
    private long spentWork;
    private @Nullable BufferSlice stored;
    private @Nullable AppendOutcome rejection;

    BatchPreparation(Codecs codecs, Clock clock, ProduceMetrics metrics, TurnBudget budget, boolean isSingleSlice) {
        this.codecs = codecs;
        this.clock = clock;
        this.metrics = metrics;
        this.budget = budget;
        this.isSingleSlice = isSingleSlice;
        this.validator = new BatchValidator(codecs);
    }

    /** Starts preparing one partition's records from a Produce request. */
    void begin(String topicName, TopicSettings topicSettings, BufferSlice records, short produceVersion) {
        topic = topicName;
        received = records;
        settings = topicSettings;
        validation = null;
        rewriter = null;
        rewriteNanos = 0;
        spentWork = 0;
        stored = null;
        rejection = null;
        validator.begin(records.buffer(), records.offset(), records.lengthBytes(), settings.rules(), produceVersion,
                nowMs());
    }

    /** The time for LogAppendTime or for the timestamp limits, where a clock that is behind would reject records. */
    private long nowMs() {
        return settings.rules().timestampType() == TimestampType.LOG_APPEND_TIME ? clock.clusterMillis()
                : Math.max(clock.clusterMillis(), clock.epochMillis());
    }

    /** Performs a bounded amount of work. Returns true once the batch is ready to append or has been rejected. */
    boolean advance() {
        long untilWork = spentWork + budget.sliceWork();
        try {
            if (validation == null) {
                validate(untilWork);
            }
            if (rewriter != null) {
                rewrite(untilWork - validator.work());
            }
        } catch (BadBatchException e) {
            logIfOfNode(e.error(), e.getMessage());
            rejection = AppendOutcome.rejected(e.error().errorCode(), e.getMessage());
        }
        long work = validator.work() + (rewriter == null ? 0 : rewriter.work());
        budget.spend(work - spentWork);
        spentWork = work;
        return stored != null || rejection != null;
    }

    private void validate(long untilWork) {
        validation = validator.advance(untilWork);
        if (validation == null) {
            return;
        }
        if (!validation.isValid()) {
            logIfOfNode(validation.error(), validation.message());
            rejection = AppendOutcome.rejected(validation.error().errorCode(), validation.message(),
                    validation.defects());
        } else if (!validation.rewriteNeeded()) {
            stored = received.slice(0, validation.batchSizeBytes());
        } else if (!wouldAbandonRewrite()) {
            rewriter = new BatchRewriter(codecs, settings.compressionLevels(), settings.rules().maxDecompressedBytes());
            rewriter.begin(batch.wrap(received.buffer(), received.offset()), validation.storedAs(),
                    settings.rules().maxBatchBytes());
        }
    }

    /** Starting such a rewrite would waste an entire slice, which is up to half of the batch's CPU time. */
    private boolean wouldAbandonRewrite() {
        return isSingleSlice && validator.rewriteWork(settings.compressionLevels()) > budget.sliceWork();
    }

    private void logIfOfNode(BatchError error, @Nullable String message) {
        if (error.isOfNode()) {
            nodeRejections.add(clock.nanoTime(), "Rejected a batch with " + error.errorCode(),
                    " for topic " + topic + ": " + message);
        }
    }

    private void rewrite(long untilWork) {
        WorkTime time = new WorkTime(clock);
        stored = requireNonNull(rewriter).advance(untilWork);
        rewriteNanos += time.nanos();
        if (stored != null) {
            metrics.converted(topic, batch, rewriter.uncompressedSizeBytes(), rewriteNanos);
        }
    }

    /** Drops the batch, whether it is complete or not. */
    void release() {
        validator.release();
        if (rewriter != null) {
            codecs.abandonCompression();
        }
        batch.release();
        received = BufferSlice.EMPTY;
        rewriter = null;
        stored = null;
    }

    /** The records as they were received. */
    BufferSlice received() {
        return received;
    }

    /** The error of an invalid batch. */
    @Nullable AppendOutcome rejection() {
        return rejection;
    }

    /** The validated batch in its stored form, with its timestamp set. Usable until the event loop iteration ends. */
    BufferSlice stored(MutableRecordBatch mutable) {
        BufferSlice own = writable(requireNonNull(stored));
        mutable.wrap((MutableDirectBuffer) own.buffer(), own.offset());
        if (isLogAppendTime() || mutable.batch().maxTimestamp() != requireNonNull(validation).maxTimestamp()) {
            mutable.maxTimestamp(settings.rules().timestampType(), requireNonNull(validation).maxTimestamp());
            mutable.sealCrc();
        }
        return own;
    }

    /** Copies bytes that are not in a receive buffer, because they must not be changed in place. */
    static BufferSlice writable(BufferSlice bytes) {
        return bytes.buffer() instanceof MutableDirectBuffer ? bytes : BufferSlice.of(bytes.toByteArray());
    }

    boolean isLogAppendTime() {
        return settings.rules().timestampType() == TimestampType.LOG_APPEND_TIME;
    }
}

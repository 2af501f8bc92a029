package dev.seedlog.testkit;

import dev.seedlog.sim.journal.PipelineMatches;
import dev.seedlog.sim.report.Report;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Assertions for an application that consumes from one topic and produces to another. A failed assertion throws an
 * {@link AssertionError} that identifies the first offending record as {@code topic-partition@offset}.
 *
 * <pre>{@code
 * sim.awaitConsumed("shipping", "orders");
 * sim.assertPipeline("orders", "shipments").losesNothing().duplicatesNothing().keepsKeyOrder();
 * }</pre>
 *
 * <p>Each output record is matched to the input record with the same id. By default, a record's id is its value; use
 * {@link #matchedBy} to change that.
 */
public final class PipelineAssert {

    private final SimulatedRun run;
    private final String inputTopic;
    private final String outputTopic;
    private Function<ConsumerRecord<byte[], byte[]>, @Nullable Object> inputId = ofText(ConsumerRecord::value);
    private Function<ConsumerRecord<byte[], byte[]>, @Nullable Object> outputId = inputId;

    PipelineAssert(SimulatedRun run, String inputTopic, String outputTopic) {
        this.run = run;
        this.inputTopic = inputTopic;
        this.outputTopic = outputTopic;
    }

    /**
     * Sets the functions that extract ids from input and output records. Keys and values are decoded as UTF-8. Every
     * input record must have a unique id. Return null to ignore a record, such as an input that the application filters
     * out.
     */
    public PipelineAssert matchedBy(Function<ConsumerRecord<String, String>, @Nullable Object> ofInput,
            Function<ConsumerRecord<String, String>, @Nullable Object> ofOutput) {
        return matchedByBytes(ofText(ofInput), ofText(ofOutput));
    }

    /** Like {@link #matchedBy}, but for binary formats. Ids are compared with {@code equals}. */
    public PipelineAssert matchedByBytes(Function<ConsumerRecord<byte[], byte[]>, @Nullable Object> ofInput,
            Function<ConsumerRecord<byte[], byte[]>, @Nullable Object> ofOutput) {
        inputId = ofInput;
        outputId = ofOutput;
        return this;
    }

    private static Function<ConsumerRecord<byte[], byte[]>, @Nullable Object> ofText(
            Function<ConsumerRecord<String, String>, @Nullable Object> id) {
        return raw -> id.apply(KafkaRecords.deserialize(raw, new StringDeserializer(), new StringDeserializer()));
    }

    /** Asserts that every input record has an output record, waiting up to ten minutes of virtual time. */
    public PipelineAssert losesNothing() {
        run.await(SimulatedRun.TIMEOUT, () -> match().describeLoss());
        return this;
    }

    /**
     * Asserts that no input record has more than one output record. Call {@link Simulation#awaitConsumed} first,
     * because a duplicate could otherwise be produced after this check.
     */
    public PipelineAssert duplicatesNothing() {
        match().checkNoDuplicates();
        return this;
    }

    /**
     * Asserts that input records with the same key and input partition produce their outputs in the same order, in a
     * single output partition. Only the first output for each input is considered. Inputs without a key are ignored.
     */
    public PipelineAssert keepsKeyOrder() {
        match().checkKeyOrder();
        return this;
    }

    /**
     * Asserts that the group never tried to commit an input record's offset before a matching output record was
     * acknowledged. A crash at that point would lose the record, so this assertion finds the bug even if no crash
     * occurs. Offsets committed in transactions are not checked.
     */
    public PipelineAssert commitsAfterOutput(String group) {
        Traffic traffic = run.traffic();
        match().matches().forEach(match -> traffic.commitOf(group, match.input().position()).ifPresent(commit -> {
            if (match.outputs().stream().noneMatch(output -> traffic.wasAcknowledgedBefore(output, commit))) {
                throw new AssertionError("The input " + match.input() + " had no acknowledged output when process "
                        + commit.process() + " asked to commit it, at " + Report.seconds(commit.nanos()) + ".");
            }
        }));
        if (!run.journal().records().offsets().containsKey(group)) {
            throw new AssertionError("Group '" + group + "' has not committed any offset.");
        }
        return this;
    }

    private PipelineMatches match() {
        return new PipelineMatches(side(inputTopic, inputId), side(outputTopic, outputId), "matchedBy");
    }

    private PipelineMatches.Side side(String topic, Function<ConsumerRecord<byte[], byte[]>, @Nullable Object> id) {
        return new PipelineMatches.Side(topic, run.journal().records().of(topic),
                record -> id.apply(KafkaRecords.of(record)));
    }
}

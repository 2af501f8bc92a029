package dev.seedlog.testkit;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.report.Report;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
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

    /** A record with its id, which is null if the checks ignore it. */
    private record Identified(RecordRange position, @Nullable String key, @Nullable Object id) {

        @Override
        public String toString() {
            return id + " (" + position + ")";
        }
    }

    /** An input with its outputs, by partition and offset. */
    private record Match(Identified input, List<RecordRange> outputs) {
    }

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
        return raw -> id.apply(CommittedRecords.asText(raw));
    }

    /** Asserts that every input record has an output record, waiting up to ten minutes of virtual time. */
    public PipelineAssert losesNothing() {
        run.await(SimulatedRun.TIMEOUT, () -> {
            List<Match> lost = matches().filter(match -> match.outputs.isEmpty()).toList();
            return lost.isEmpty() ? null : "The input " + lost.get(0).input
                    + (lost.size() == 1 ? " has" : " and " + (lost.size() - 1) + " more have") + " no output in "
                    + outputTopic;
        });
        return this;
    }

    /**
     * Asserts that no input record has more than one output record. Call {@link Simulation#awaitConsumed} first,
     * because a duplicate could otherwise be produced after this check.
     */
    public PipelineAssert duplicatesNothing() {
        if (matches().allMatch(match -> match.outputs.isEmpty())) {
            throw new AssertionError("No input of " + inputTopic + " has an output in " + outputTopic + ".");
        }
        matches().filter(match -> match.outputs.size() > 1).findFirst().ifPresent(match -> {
            throw new AssertionError(
                    "The input " + match.input + " has " + match.outputs.size() + " outputs: " + match.outputs + ".");
        });
        return this;
    }

    /**
     * Asserts that input records with the same key and input partition produce their outputs in the same order, in a
     * single output partition. Only the first output for each input is considered. Inputs without a key are ignored.
     */
    public PipelineAssert keepsKeyOrder() {
        Map<Map.Entry<String, TopicPartition>, Match> latest = new HashMap<>();
        matches().filter(match -> !match.outputs.isEmpty()).forEach(match -> {
            String key = match.input.key;
            Match earlier = key == null ? null : latest.put(Map.entry(key, match.input.position.partition()), match);
            if (earlier != null && !earlier.outputs.get(0).isBefore(match.outputs.get(0))) {
                throw new AssertionError("The input " + earlier.input + " comes before " + match.input
                        + " with the same key, but its output " + earlier.outputs.get(0) + " does not come before "
                        + match.outputs.get(0) + ".");
            }
        });
        if (latest.isEmpty()) {
            throw new AssertionError(
                    "No input of " + inputTopic + " has both a key and an output, so the order cannot be checked.");
        }
        return this;
    }

    /**
     * Asserts that the group never tried to commit an input record's offset before a matching output record was
     * acknowledged. A crash at that point would lose the record, so this assertion finds the bug even if no crash
     * occurs. Offsets committed in transactions are not checked.
     */
    public PipelineAssert commitsAfterOutput(String group) {
        Traffic traffic = run.traffic();
        matches().forEach(match -> traffic.commitOf(group, match.input.position).ifPresent(commit -> {
            if (match.outputs.stream().noneMatch(output -> traffic.wasAcknowledgedBefore(output, commit))) {
                throw new AssertionError("The input " + match.input + " had no acknowledged output when process "
                        + commit.process() + " asked to commit it, at " + Report.seconds(commit.nanos()) + ".");
            }
        }));
        if (!run.journal().records().offsets().containsKey(group)) {
            throw new AssertionError("Group '" + group + "' has not committed any offset.");
        }
        return this;
    }

    private Stream<Match> matches() {
        // The outputs are read first, so that each has its input even if the test's functions let time pass.
        List<Identified> outputs = identify(outputTopic, outputId);
        Map<Object, Match> matches = new LinkedHashMap<>();
        for (Identified input : identify(inputTopic, inputId)) {
            Match other = matches.put(input.id, new Match(input, new ArrayList<>()));
            if (other != null) {
                throw new AssertionError(
                        "The inputs " + other.input + " and " + input + " have the same id; see matchedBy.");
            }
        }
        if (matches.isEmpty()) {
            throw new AssertionError("No input of " + inputTopic + " has an id; see matchedBy.");
        }
        for (Identified output : outputs) {
            Match match = matches.get(output.id);
            if (match == null) {
                throw new AssertionError("The output " + output + " does not match any input; see matchedBy.");
            }
            match.outputs.add(output.position);
        }
        return matches.values().stream();
    }

    private List<Identified> identify(String topic, Function<ConsumerRecord<byte[], byte[]>, @Nullable Object> id) {
        return run.journal().records().of(topic).stream().map(record -> new Identified(RecordRange.of(record),
                record.key() == null ? null : new String(record.key(), StandardCharsets.ISO_8859_1), id.apply(record)))
                .filter(record -> record.id != null).toList();
    }
}

package dev.seedlog.cli.client;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.RecordCalls;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A log position given on the command line: the log start, the log end, an offset or a time. The position is resolved
 * to an offset separately for each partition.
 */
public final class Position {

    /** The forms of a position, for help texts and errors. */
    public static final String FORMS = "start, end, an offset, -N (N offsets before the end), or a time: "
            + Times.FORMS;

    /** The log start offset. */
    public static final Position START = new Position(Kind.START, 0);

    private enum Kind {
        START, BEFORE_END, OFFSET, TIME
    }

    private final Kind kind;
    private final long value;

    /**
     * A position resolved for one partition.
     *
     * @param offset the resolved offset; out of range only if the user specified it explicitly
     * @param logStart the log start offset
     * @param logEnd the high watermark, or the last stable offset
     */
    public record Resolved(long offset, long logStart, long logEnd) {

        /** The nearest offset from which a consumer can fetch. */
        public long inLog() {
            return Math.max(logStart, Math.min(offset, logEnd));
        }
    }

    /** Converts the value of an option with {@link #parse}. */
    public static final class Converter implements ITypeConverter<Position> {

        /** For picocli. */
        public Converter() {
        }

        @Override
        public Position convert(String text) {
            return parse(text, System.currentTimeMillis());
        }
    }

    private Position(Kind kind, long value) {
        this.kind = kind;
        this.value = value;
    }

    /**
     * Parses one of the {@link #FORMS}, or Kafka's {@code earliest} and {@code latest}.
     *
     * @throws TypeConversionException if it is none, or a time in the future, whose offset is not known yet
     */
    public static Position parse(String text, long nowMs) {
        if (text.equals("start") || text.equals("earliest")) {
            return START;
        }
        if (text.equals("end") || text.equals("latest")) {
            return new Position(Kind.BEFORE_END, 0);
        }
        if (text.matches("-?\\d{1,18}")) {
            return new Position(text.startsWith("-") ? Kind.BEFORE_END : Kind.OFFSET, Math.abs(Long.parseLong(text)));
        }
        long timestampMs;
        try {
            timestampMs = Times.timestampMs(text, nowMs);
        } catch (TypeConversionException e) {
            throw new TypeConversionException("'" + text + "' is not " + FORMS);
        }
        if (timestampMs > nowMs) {
            throw new TypeConversionException("'" + text + "' is in the future");
        }
        return new Position(Kind.TIME, timestampMs);
    }

    /** Whether the position counts from the end of the log, which an open transaction holds back. */
    public boolean isRelativeToEnd() {
        return kind == Kind.BEFORE_END;
    }

    /**
     * Asks the leaders for the offsets. A time stands for the first record that is not older, or else for the end.
     *
     * @param readCommitted whether a log ends at its last stable offset
     */
    public SortedMap<TopicPartition, Resolved> resolve(ClientSession session, List<TopicPartition> partitions,
            boolean readCommitted) {
        // In this order, records that arrive in between are neither before the start nor skipped by a time.
        SortedMap<TopicPartition, Long> starts = offsets(session, partitions, RecordCalls.EARLIEST, readCommitted);
        SortedMap<TopicPartition, Long> ends = offsets(session, partitions, RecordCalls.LATEST, readCommitted);
        SortedMap<TopicPartition, Long> times = offsets(session, kind == Kind.TIME ? partitions : List.of(), value,
                readCommitted);
        SortedMap<TopicPartition, Resolved> resolved = new TreeMap<>();
        starts.forEach((partition, start) -> {
            long end = requireNonNull(ends.get(partition));
            long atTime = times.getOrDefault(partition, -1L);
            resolved.put(partition, new Resolved(switch (kind) {
                case START -> start;
                case BEFORE_END -> Math.max(start, end - value);
                case OFFSET -> value;
                case TIME -> atTime < 0 ? end : Math.min(atTime, end);
            }, start, end));
        });
        return resolved;
    }

    /** Asks the leaders for {@link RecordCalls#offset(TopicPartition, long, boolean) an offset} of each partition. */
    public static SortedMap<TopicPartition, Long> offsets(ClientSession session, List<TopicPartition> partitions,
            long timestampMs, boolean readCommitted) {
        SortedMap<TopicPartition, Pending<Long>> calls = new TreeMap<>();
        partitions.forEach(partition -> calls.put(partition, session.start("get the offsets of " + partition,
                RecordCalls.offset(partition, timestampMs, readCommitted))));
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
        calls.forEach((partition, call) -> offsets.put(partition, call.get()));
        return offsets;
    }
}

package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordHeader;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A part of a record batch, sized by its uncompressed bytes. The batch goes to every shard, first in a tiered topic and
 * then in a compacted topic. A share group rejects the records, so that they are copied to a dead-letter topic.
 */
record RecordProperty(Part part, Compression compression) implements SizedInput {

    private static final long MIB = 1 << 20;
    private static final BufferSlice KEY = BufferSlice.of(new byte[1]);
    private static final int EMPTY_RECORD_BYTES = 11;
    private static final int EMPTY_HEADER_BYTES = 2;

    /** Every variable-length part of the record format. */
    enum Part {
        KEY, VALUE, HEADER_KEY, HEADER_VALUE, HEADER_COUNT, RECORD_COUNT
    }

    /** Each part with the fastest codec, and the value with each codec. */
    static List<SizedInput> all() {
        return Stream.<SizedInput>concat(
                Stream.of(Part.values()).map(part -> new RecordProperty(part, Compression.ZSTD)),
                Stream.of(Compression.values()).map(codec -> new RecordProperty(Part.VALUE, codec))).distinct()
                .toList();
    }

    @Override
    public List<Long> sizes() {
        return compression == Compression.NONE ? List.of(64 * MIB, 48 * MIB, 16 * MIB) : List.of(127 * MIB, 16 * MIB);
    }

    @Override
    public int maxCopies() {
        return 2;
    }

    @Override
    public boolean store(Tenant tenant, long size, int copy) {
        String name = tenant.newName();
        Map<String, String> configs = new TreeMap<>(copy == 0 ? TenantCluster.TIERED : TenantCluster.COMPACTED);
        configs.put("max.message.bytes", String.valueOf(Integer.MAX_VALUE));
        int partitions = TenantCluster.SHARDS;
        if (!tenant.createTopic(name, partitions, configs)
                || !tenant.produce(name, partitions, batch(tenant.timestampMs(), (int) size))) {
            return false;
        }
        assertTrue(tenant.configureGroup(name, Map.of("errors.deadletterqueue.copy.record.enable", "true",
                "errors.deadletterqueue.topic.name", TenantCluster.DEAD_LETTER_TOPIC)));
        assertTrue(tenant.rejectRecords(name, name, partitions), "the share group received no records");
        tenant.rollSegments(name, partitions);
        return true;
    }

    /**
     * The first record is superseded, so that compaction rewrites the batch. Timestamp lookups find the last record.
     */
    private byte[] batch(long timeMs, int sizeBytes) {
        try (Codecs codecs = new Codecs(CodecInstances.fastest())) {
            BatchBuilder batch = new BatchBuilder(codecs).begin(0, compression);
            BufferSlice superseded = BufferSlice.of(new byte[2]);
            batch.append(timeMs, superseded, KEY);
            switch (part) {
                case KEY -> batch.append(timeMs, BufferSlice.of(new byte[sizeBytes]), KEY);
                case VALUE -> batch.append(timeMs, KEY, BufferSlice.of(new byte[sizeBytes]));
                case HEADER_KEY ->
                        batch.append(timeMs, KEY, KEY, List.of(new RecordHeader("k".repeat(sizeBytes), null)));
                case HEADER_VALUE -> batch.append(timeMs, KEY, KEY,
                        List.of(new RecordHeader("k", BufferSlice.of(new byte[sizeBytes]))));
                case HEADER_COUNT -> batch.append(timeMs, KEY, KEY,
                        Collections.nCopies(sizeBytes / EMPTY_HEADER_BYTES, new RecordHeader("", null)));
                case RECORD_COUNT -> IntStream.range(0, sizeBytes / EMPTY_RECORD_BYTES)
                        .forEach(index -> batch.append(timeMs, KEY, null));
                default -> throw new IllegalStateException("unknown part " + part);
            }
            batch.append(timeMs + 1, superseded, KEY);
            return batch.build().toByteArray();
        }
    }

    @Override
    public String toString() {
        return ("batch " + part + ", " + compression).toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}

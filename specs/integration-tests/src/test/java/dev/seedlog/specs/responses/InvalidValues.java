package dev.seedlog.specs.responses;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** The values that are too long for a line of {@code invalid-requests.tsv}: texts, and batches with one flaw each. */
final class InvalidValues {

    private static final long TIMESTAMP_MS = 1_700_000_000_000L;
    private static final byte[] KEY = {1};
    private static final SimpleRecord RECORD = new SimpleRecord(TIMESTAMP_MS, KEY, KEY);
    // The positions of the fields of a batch.
    private static final int LENGTH = 8;
    private static final int MAGIC = 16;
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int LAST_OFFSET_DELTA = 23;
    private static final int RECORD_COUNT = 57;
    private static final int RECORDS = 61;

    private static final Pattern NAME = Pattern.compile("\\$([a-z0-9-]+)");
    private static final Map<String, String> BY_NAME = new LinkedHashMap<>();

    static {
        BY_NAME.put("long", "x".repeat(5_000));
        BY_NAME.put("long-name", "x".repeat(250));
        byte[] valid = batchOf(RECORD);
        put("valid", valid);
        put("ten", bytes(MemoryRecords.withRecords(Compression.NONE,
                Collections.nCopies(10, RECORD).toArray(SimpleRecord[]::new))));
        put("empty", new byte[0]);
        put("truncated", Arrays.copyOf(valid, valid.length - 1));
        put("corrupt", ByteBuffer.wrap(valid.clone()).putInt(CRC, 0).array());
        put("two-batches", ByteBuffer.allocate(2 * valid.length).put(valid).put(valid).array());
        put("magic-1", bytes(MemoryRecords.withRecords((byte) 1, Compression.NONE, RECORD)));
        put("magic-3", changed(valid, batch -> batch.put(MAGIC, (byte) 3)));
        put("unknown-codec", changed(valid, batch -> batch.putShort(ATTRIBUTES, (short) 0x07)));
        put("append-time", changed(valid, batch -> batch.putShort(ATTRIBUTES, (short) 0x08)));
        put("control", changed(valid, batch -> batch.putShort(ATTRIBUTES, (short) 0x20)));
        put("no-records", changed(Arrays.copyOf(valid, RECORDS),
                batch -> batch.putInt(LENGTH, RECORDS - LENGTH - Integer.BYTES).putInt(RECORD_COUNT, 0)));
        put("wrong-count", changed(valid, batch -> batch.putInt(RECORD_COUNT, 2).putInt(LAST_OFFSET_DELTA, 1)));
        put("offset-gap", changed(valid, batch -> batch.putInt(LAST_OFFSET_DELTA, 1)));
        put("base-offset", changed(valid, batch -> batch.putLong(0, 7)));
        put("future", batchOf(new SimpleRecord(10 * TIMESTAMP_MS, KEY, KEY)));
        put("no-key", batchOf(new SimpleRecord(TIMESTAMP_MS, (byte[]) null, KEY)));
        put("large", batchOf(new SimpleRecord(TIMESTAMP_MS, KEY, new byte[1_800_000])));
        put("zstd", bytes(MemoryRecords.withRecords(Compression.zstd().build(), RECORD)));
        put("transactional", bytes(MemoryRecords.withTransactionalRecords(Compression.NONE, 77, (short) 0, 0, RECORD)));
        put("negative-sequence",
                changed(bytes(MemoryRecords.withIdempotentRecords(Compression.NONE, 77, (short) 0, 0, RECORD)),
                        batch -> batch.putInt(RECORD_COUNT - Integer.BYTES, -1)));
    }

    private InvalidValues() {
    }

    /** Replaces names such as {@code '$corrupt'} by their values. */
    static String expand(String fields) {
        return NAME.matcher(fields)
                .replaceAll(name -> Matcher.quoteReplacement(BY_NAME.getOrDefault(name.group(1), name.group())));
    }

    private static void put(String name, byte[] records) {
        BY_NAME.put(name, Base64.getEncoder().encodeToString(records));
    }

    /** A changed copy of a batch, with the checksum that fits it. */
    private static byte[] changed(byte[] batch, Consumer<ByteBuffer> change) {
        ByteBuffer copy = ByteBuffer.wrap(batch.clone());
        change.accept(copy);
        CRC32C crc = new CRC32C();
        crc.update(copy.array(), ATTRIBUTES, batch.length - ATTRIBUTES);
        return copy.putInt(CRC, (int) crc.getValue()).array();
    }

    private static byte[] batchOf(SimpleRecord record) {
        return bytes(MemoryRecords.withRecords(Compression.NONE, record));
    }

    private static byte[] bytes(MemoryRecords records) {
        return Utils.toArray(records.buffer());
    }
}

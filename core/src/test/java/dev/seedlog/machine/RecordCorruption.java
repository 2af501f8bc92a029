package dev.seedlog.machine;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireWriter;
import org.agrona.ExpandableArrayBuffer;

/** Changes bytes of records, as a failing disk or another program might. */
public final class RecordCorruption {

    private static final int MAX_BYTES = 3;

    private final SeededRandom random;

    /** The seed selects the changes. */
    public RecordCorruption(long seed) {
        random = new SeededRandom(seed);
    }

    /** Changes up to three bytes of the value. Returns null if the codec rejects it. */
    public <T> T change(T record, RecordCodec<T> codec) {
        ExpandableArrayBuffer keyBytes = new ExpandableArrayBuffer();
        ExpandableArrayBuffer valueBytes = new ExpandableArrayBuffer();
        WireWriter key = new WireWriter().wrap(keyBytes, 0);
        WireWriter value = new WireWriter().wrap(valueBytes, 0);
        codec.writeKey(record, key);
        codec.writeValue(record, value);
        for (int left = 1 + random.nextInt(MAX_BYTES); left > 0; left--) {
            // Small numbers are more often valid.
            int bound = random.nextInt(2) == 0 ? 9 : 256;
            valueBytes.putByte(random.nextInt(value.sizeBytes()), (byte) random.nextInt(bound));
        }
        try {
            return codec.read(new BufferSlice(keyBytes, 0, key.sizeBytes()),
                    new BufferSlice(valueBytes, 0, value.sizeBytes()));
        } catch (WireFormatException | UnsupportedVersionException e) {
            return null;
        }
    }
}

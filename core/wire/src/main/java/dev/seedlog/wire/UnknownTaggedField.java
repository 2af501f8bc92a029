package dev.seedlog.wire;

import dev.seedlog.base.BufferSlice;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A tagged field (KIP-482) that the message definition does not declare. The field's bytes are copied, so that the
 * message can outlive the receive buffer.
 */
public final class UnknownTaggedField {

    private final int tag;
    /** An array takes less memory than a slice, which limits the cost of a malicious frame with many small fields. */
    private final byte[] value;

    /** Creates a field with a copy of {@code data}. */
    public UnknownTaggedField(int tag, BufferSlice data) {
        this(tag, data.toByteArray());
    }

    /** Creates a field with this array, which must not be changed afterwards. */
    UnknownTaggedField(int tag, byte[] value) {
        this.tag = tag;
        this.value = value;
    }

    public int tag() {
        return tag;
    }

    /** The value without tag and size. */
    public BufferSlice data() {
        return BufferSlice.of(value);
    }

    byte[] value() {
        return value;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UnknownTaggedField that && that.tag == tag && Arrays.equals(that.value, value);
    }

    @Override
    public int hashCode() {
        return 31 * tag + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return "tag " + tag + " of " + value.length + " bytes";
    }
}

package dev.seedlog.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.coordinator.TransactionLogValue;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class TransactionRecordCodecTest {

    private static final Transaction EMPTY =
            Transaction.empty("payments", new ProducerIdAndEpoch(7, (short) 3), 60_000, 1_000);

    private final TransactionRecordCodec codec = new TransactionRecordCodec();

    /** A later version of Kafka may have written them, before a downgrade. */
    @Test
    void dropsUnsupportedFields() {
        TransactionLogValue newer = EMPTY.value().toBuilder().clientTransactionVersion((short) 1)
                .nextProducerEpoch((short) 5).unknownTaggedFields(List.of(new UnknownTaggedField(9,
                        BufferSlice.of(new byte[] {1}))))
                .build();
        Transaction read = new Transaction("payments", read(value(new Transaction("payments", newer))).value());
        assertEquals(0, value(read.withoutEndingProducer())[1]);
    }

    private byte[] value(Transaction transaction) {
        ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        WireWriter out = new WireWriter().wrap(bytes, 0);
        codec.writeValue(transaction.toRecord(), out);
        byte[] value = new byte[out.sizeBytes()];
        bytes.getBytes(0, value);
        return value;
    }

    private TransactionRecord read(byte[] value) {
        ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        WireWriter out = new WireWriter().wrap(bytes, 0);
        codec.writeKey(EMPTY.toRecord(), out);
        return codec.read(new BufferSlice(bytes, 0, out.sizeBytes()), BufferSlice.of(value));
    }

    @Test
    void theNewerVersionIsWrittenOnlyWhereItIsNeeded() {
        Transaction ongoing = EMPTY.withPartitions(List.of(TransactionScenario.ORDERS), 2_000);
        assertEquals(0, value(EMPTY)[1]);
        assertEquals(0, value(ongoing.prepared(true, 3_000))[1]);
        assertEquals(1, value(ongoing.preparedWithNextEpoch(true, ProducerIdAndEpoch.NO_ID, 3_000))[1]);
    }

    @Test
    void unknownKindsOfRecordsArePassedOver() {
        assertNull(codec.read(BufferSlice.of(new byte[] {0, 9, 1, 2, 3}), null));
    }

    @Test
    void aCorruptRecordIsRejected() {
        byte[] value = value(EMPTY);
        int status = 2 + Long.BYTES + Short.BYTES + Integer.BYTES;
        assertEquals(TransactionState.EMPTY.id(), value[status]);
        value[status] = 99;
        assertThrows(WireFormatException.class, () -> read(value));
        value[status] = TransactionState.DEAD.id();
        assertThrows(WireFormatException.class, () -> read(value), "no id can be in this state");
        assertThrows(WireFormatException.class, () -> read(new byte[] {0, 0, 1, 2}));
    }
}

package dev.seedlog.txn;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordCodec;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.coordinator.TransactionLogKey;
import dev.seedlog.wire.coordinator.TransactionLogValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes {@code __transaction_state} records. A key starts with the record type, and a value starts with
 * its schema version. Values are written in version 0, which every Kafka release can read, unless they use a KIP-890
 * field and so need version 1.
 */
public final class TransactionRecordCodec implements RecordCodec<TransactionRecord> {

    private static final CoordinatorRecordType TYPE = CoordinatorRecordType.TRANSACTION_LOG;
    private static final short KEY_VERSION = 0;
    private static final short VALUE_VERSION = 0;
    private static final short VALUE_VERSION_WITH_KIP_890 = 1;
    private static final short NO_EPOCH = -1;

    @Override
    public @Nullable TransactionRecord read(BufferSlice key, @Nullable BufferSlice value) {
        WireReader in = new WireReader().wrap(key);
        short type = in.readInt16("key type");
        if (CoordinatorRecordType.forId(CoordinatorRecordType.Coordinator.TRANSACTION, type) != TYPE) {
            return null;
        }
        String transactionalId = ((TransactionLogKey) TYPE.readKey(in)).transactionalId();
        if (value == null) {
            return new TransactionRecord(transactionalId, null);
        }
        in.wrap(value);
        short version = in.readInt16("value version");
        TransactionLogValue state = (TransactionLogValue) TYPE.readValue(in, version);
        if (TransactionState.ofId(state.transactionStatus()) == null) {
            throw new WireFormatException("TransactionLogValue.transactionStatus", in.position(),
                    "no recorded state has the number " + state.transactionStatus());
        }
        return new TransactionRecord(transactionalId, version == VALUE_VERSION ? state : withoutNewerFields(state));
    }

    /**
     * Removes the fields that {@link Transaction} does not use. Its next states would have them as well, and version 0
     * cannot encode them.
     */
    private static TransactionLogValue withoutNewerFields(TransactionLogValue state) {
        return state.toBuilder().nextProducerEpoch(NO_EPOCH).unknownTaggedFields(List.of())
                .transactionPartitions(state.transactionPartitions() == null ? null
                        : state.transactionPartitions().stream()
                                .map(topic -> topic.toBuilder().unknownTaggedFields(List.of()).build()).toList())
                .build();
    }

    @Override
    public void writeKey(TransactionRecord record, WireWriter out) {
        out.writeInt16(TYPE.id());
        TransactionLogKey.builder().transactionalId(record.transactionalId()).build().write(out, KEY_VERSION);
    }

    @Override
    public boolean writeValue(TransactionRecord record, WireWriter out) {
        TransactionLogValue value = record.value();
        if (value == null) {
            return false;
        }
        boolean hasNewFields = value.previousProducerId() != ProducerIdAndEpoch.NO_ID
                || value.nextProducerId() != ProducerIdAndEpoch.NO_ID
                || value.clientTransactionVersion() != 0;
        short version = hasNewFields ? VALUE_VERSION_WITH_KIP_890 : VALUE_VERSION;
        out.writeInt16(version);
        value.write(out, version);
        return true;
    }
}

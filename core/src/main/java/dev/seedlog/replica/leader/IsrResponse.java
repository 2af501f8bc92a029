package dev.seedlog.replica.leader;

import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterPartitionResponse;

/** Receives the result of an ISR change. */
public interface IsrResponse {

    /** The controller committed the ISR, or it was committed before. */
    void committed(AlterPartitionResponse.PartitionData state);

    /** The controller rejected the change of this partition. */
    void rejected(ErrorCode error);
}

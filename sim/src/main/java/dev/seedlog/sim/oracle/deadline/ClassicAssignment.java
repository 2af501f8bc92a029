package dev.seedlog.sim.oracle.deadline;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ConsumerProtocolAssignment;
import java.util.List;
import java.util.Optional;

/** Decodes a classic group member's assignment, which the coordinator treats as opaque bytes. */
public final class ClassicAssignment {
    private ClassicAssignment() {
    }

    /** The partitions, if the bytes are of the consumer protocol. Its later versions only append fields. */
    public static Optional<List<TopicPartition>> partitionsIn(BufferSlice assignment) {
        if (assignment.lengthBytes() == 0) {
            return Optional.of(List.of());
        }
        try {
            WireReader in = new WireReader().wrap(assignment);
            in.readInt16("version");
            return Optional.of(ConsumerProtocolAssignment.read(in, (short) 0).assignedPartitions().stream()
                    .flatMap(each -> each.partitions().stream().map(index -> new TopicPartition(each.topic(), index)))
                    .toList());
        } catch (WireFormatException e) {
            return Optional.empty();
        }
    }
}

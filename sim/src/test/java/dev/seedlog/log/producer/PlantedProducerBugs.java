package dev.seedlog.log.producer;

import dev.seedlog.record.RecordBatch;
import java.util.Map;
import net.bytebuddy.asm.Advice;

/** The planted bugs of the producer state. They are in its package because its fields are package-private. */
public final class PlantedProducerBugs {

    private PlantedProducerBugs() {
    }

    /** A marker leaves the idle time of the producer as it is. */
    public static final class IdleTimeKept {
        private IdleTimeKept() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) RecordBatch marker,
                @Advice.FieldValue("producers") Map<Long, ProducerEntry> producers,
                @Advice.FieldValue("prepared") Map<Long, ProducerEntry> prepared) {
            ProducerEntry known = producers.get(marker.producerId());
            ProducerEntry changed = prepared.get(marker.producerId());
            if (known != null && changed != null) {
                changed.idleSinceNanos = known.idleSinceNanos;
            }
        }
    }
}

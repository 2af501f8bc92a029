package dev.seedlog.sim.mutant;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.fetch.FetchListener;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.OpValue;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.Advice;

/** As {@link PlantedBugs}, in the clients. */
final class PlantedClientBugs {

    private PlantedClientBugs() {
    }

    static final class LastOfTwoGetsAll {
        private LastOfTwoGetsAll() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return Map<String, List<TopicPartition>> assigned) {
            if (assigned.size() == 2) {
                List<TopicPartition> all = new ArrayList<>();
                String last = null;
                for (Map.Entry<String, List<TopicPartition>> member : assigned.entrySet()) {
                    all.addAll(member.getValue());
                    last = member.getKey();
                }
                assigned.put(last, all);
            }
        }
    }

    static final class NewBeforeRetried {
        private NewBeforeRetried() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("batches") List<ProducerBatch> batches,
                @Advice.Return(readOnly = false) ProducerBatch chosen) {
            if (chosen != null && chosen.attempts() > 0 && batches.size() > 1 && batches.get(1).attempts() == 0) {
                chosen = batches.get(1);
            }
        }
    }

    static final class LastShownTwice {
        private LastShownTwice() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) TopicPartition partition,
                @Advice.FieldValue("listener") FetchListener listener,
                @Advice.FieldValue("reader") RecordReader reader, @Advice.Return long next) {
            if (next % 10 == 0) {
                listener.onRecord(partition, reader);
            }
        }
    }

    /** The records at even offsets are ignored. */
    static final class OddOffsetsOnly {
        private OddOffsetsOnly() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(1) RecordReader record) {
            return record.offset() % 2 == 0;
        }
    }

    static final class CorruptionIsFatal {
        private CorruptionIsFatal() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return boolean corrupted) {
            if (corrupted) {
                throw new IllegalStateException("the response is damaged");
            }
        }
    }

    static final class OneOnAfterPause {
        private OneOnAfterPause() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) boolean pause,
                @Advice.FieldValue(value = "position", readOnly = false) long position) {
            if (pause && position > 0) {
                position = position + 1;
            }
        }
    }

    static final class BackToFront {
        private BackToFront() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<BufferSlice> values) {
            List<BufferSlice> turned = new ArrayList<>(values);
            Collections.reverse(turned);
            values = turned;
        }
    }

    /** A consumer does not send the leader epoch of its position. */
    static final class NoEpoch {
        private NoEpoch() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) int epoch) {
            epoch = -1;
        }
    }

    /** A consumer takes some committed batches for aborted ones. */
    static final class SomeTakenForAborted {
        private SomeTakenForAborted() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) RecordBatch batch, @Advice.Return(readOnly = false) boolean isAborted) {
            isAborted |= batch.isTransactional() && !batch.isControl() && batch.baseOffset() % 10 == 9;
        }
    }

    /** Markers do not end aborted transactions. */
    static final class MarkersIgnored {
        private MarkersIgnored() {
        }

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) RecordBatch batch) {
            return batch.isControl();
        }
    }

    /** A read that does not follow an append of the same transaction omits the list's last element. */
    static final class StaleListReads {
        private StaleListReads() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) OpValue transaction) {
            List<Mop> steps = new ArrayList<>(((OpValue.Mops) transaction).steps());
            for (int i = 0; i < steps.size(); i++) {
                if (steps.get(i) instanceof Mop.ReadList read && read.values() != null && !read.values().isEmpty()
                        && (i == 0 || steps.get(i - 1) instanceof Mop.ReadList)) {
                    steps.set(i, new Mop.ReadList(read.key(), read.values().subList(0, read.values().size() - 1)));
                }
            }
            transaction = new OpValue.Mops(steps);
        }
    }
}

package dev.seedlog.sim.mutant;

import dev.seedlog.env.event.LogEvent;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.metadata.storage.StoreIdentity;
import dev.seedlog.tier.bucket.PartitionManifest;
import java.util.List;
import net.bytebuddy.asm.Advice;

/** The code of the {@link ScenarioBug}s of tiered storage. */
final class PlantedTieringBugs {
    private PlantedTieringBugs() {
    }

    /** The offset in the first argument is 0. */
    static final class FromTheStart {
        private FromTheStart() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long offset) {
            offset = 0;
        }
    }

    /** The result is the largest time or offset. */
    static final class Endless {
        private Endless() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long result) {
            result = Long.MAX_VALUE;
        }
    }

    /** The time before which records expire is negative, and that is an error. */
    static final class LongRetentionFatal {
        private LongRetentionFatal() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) LogConfig config, @Advice.Argument(4) long nowMs) {
            if (config.retentionMs() > nowMs) {
                throw new IllegalArgumentException("the time of expiry is negative");
            }
        }
    }

    /** The manifest is replaced whatever its version is. */
    static final class Unconditional {
        private Unconditional() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue(value = "unchanged", readOnly = false) PutCondition condition) {
            condition = PutCondition.NONE;
        }
    }

    /** Each manifest seems to be of the first leader. */
    static final class OfFirstEpoch {
        private OfFirstEpoch() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) PartitionManifest read) {
            read = new PartitionManifest(read.topic(), read.partition(), 0, read.sequence(), read.isDisabled(),
                    read.quarantinedBelow(), read.segments());
        }
    }

    /** Expired segments are deleted without a look at the store. */
    static final class DeletedAtOnce {
        private DeletedAtOnce() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("log") PartitionLog log, @Advice.Return long expiredEnd) {
            log.deleteRecordsBefore(expiredEnd, LogEvent.DeletionCause.UPLOADED);
        }
    }

    /** Each store seems to be the cluster's own. */
    static final class Current {
        private Current() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) StoreIdentity.Match match) {
            match = StoreIdentity.Match.CURRENT;
        }
    }

    /** An empty store and an earlier copy seem to be the cluster's own. */
    static final class NeverBehind {
        private NeverBehind() {
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) StoreIdentity.Match match) {
            if (match == StoreIdentity.Match.STORE_BEHIND) {
                match = StoreIdentity.Match.CURRENT;
            }
        }
    }

    static final class UnknownEpoch {
        private UnknownEpoch() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) int epoch) {
            epoch = -1;
        }
    }

    /** The snapshot is empty. */
    static final class NoProducers {
        private NoProducers() {
        }

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) ProducerSnapshot snapshot) {
            snapshot = ProducerSnapshot.of(snapshot.offset(), List.of());
        }
    }
}

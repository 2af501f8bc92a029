package dev.seedlog.tier;

import dev.seedlog.env.RandomSource;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BadObjectException;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The manifest of a partition as a read has found it.
 *
 * @param decoded null if it is missing or damaged
 * @param unchanged the condition with which a put replaces exactly this version
 */
record StoredManifest(@Nullable PartitionManifest decoded, PutCondition unchanged) {
    /** Reads until the store responds, and until it is certain that damage has not happened on the way. */
    static void read(PartitionObjects objects, TaskSteps steps, Consumer<StoredManifest> done) {
        read(objects, steps, new DamagedReads(), done);
    }

    private static void read(PartitionObjects objects, TaskSteps steps, DamagedReads damagedReads,
            Consumer<StoredManifest> done) {
        Runnable again = () -> read(objects, steps, damagedReads, done);
        objects.readUnchecked(BucketLayout.MANIFEST, steps.then(content -> {
            PartitionManifest decoded = null;
            try {
                decoded = objects.decodeManifest(content.bytes());
            } catch (BadObjectException e) {
                StoreError error = e.at(objects.url() + "/" + BucketLayout.MANIFEST, content.bytes());
                if (!damagedReads.confirms(error)) {
                    steps.retry(error, again);
                    return;
                }
            }
            done.accept(new StoredManifest(decoded, PutCondition.ifVersion(content.version())));
        }, error -> {
            if (error.kind() == StoreError.Kind.NOT_FOUND) {
                done.accept(new StoredManifest(null, PutCondition.IF_ABSENT));
            } else {
                steps.retry(error, again);
            }
        }));
    }

    boolean isMissing() {
        return unchanged.equals(PutCondition.IF_ABSENT);
    }

    /** The manifest; null if it is missing, damaged, or {@linkplain PartitionManifest#isVoid void}. */
    @Nullable PartitionManifest valid(int turnOffEpoch) {
        return decoded == null || decoded.isVoid(turnOffEpoch) ? null : decoded;
    }

    /** The epoch of its writer; -1 if it is unknown. */
    int leaderEpoch() {
        return decoded == null ? -1 : decoded.leaderEpoch();
    }

    /** Its sequence. A lost one must not repeat, or a late put could meet its version again. */
    long sequence(RandomSource random) {
        return decoded != null ? decoded.sequence() : random.nextLong() >>> Short.SIZE;
    }
}

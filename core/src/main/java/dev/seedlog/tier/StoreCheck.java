package dev.seedlog.tier;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BucketLayout;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether this cluster may write to the store: no other cluster has claimed the location, and conditional
 * puts work. Until then nothing else is written or deleted. The check is repeated after a failure, and at each
 * sweep interval. An outage does not undo a check that has passed.
 */
final class StoreCheck {
    private static final Logger LOG = LoggerFactory.getLogger(StoreCheck.class);
    private static final int MAX_ID_BYTES = 256;

    private final TierContext context;
    private final TaskSteps steps;
    private final String probeKey;
    private String clusterId = "";
    /** The owner in the last read. */
    private @Nullable String lastOwner;
    private boolean isPassed;

    StoreCheck(TierContext context, int nodeId) {
        this.context = context;
        this.steps = new TaskSteps(context, "use the object store");
        this.probeKey = BucketLayout.PROBES + nodeId + "-" + context.env.shards().self();
    }

    void start(String ownClusterId) {
        clusterId = ownClusterId;
        readOwner();
    }

    boolean isPassed() {
        return isPassed;
    }

    boolean isFailing() {
        return steps.isFailing();
    }

    void stop() {
        steps.stop();
    }

    /** The owner is read first: a store that ignores conditions would let this cluster replace it. */
    private void readOwner() {
        context.store.get(BucketLayout.CLUSTER, 0, MAX_ID_BYTES, steps.then(this::onOwner, error -> {
            if (error.kind() == StoreError.Kind.NOT_FOUND) {
                probe(this::claim);
            } else {
                steps.retry(error, this::readOwner);
            }
        }));
    }

    private void onOwner(ObjectContent content) {
        String owner = new String(content.bytes(), StandardCharsets.UTF_8).strip();
        if (owner.equals(clusterId)) {
            lastOwner = clusterId;
            probe(this::pass);
        } else if (!owner.equals(lastOwner)) {
            // The response may have been damaged on its way.
            lastOwner = owner;
            steps.retry(this::readOwner);
        } else {
            reject(BucketLayout.CLUSTER, "the location belongs to cluster " + owner.replaceAll("[^ -~]", "?")
                    + ", and this is " + clusterId + "; give seedlog.remote.storage.url a prefix of its own, and use"
                    + " seedlog tier restore for the topics of the other cluster");
        }
    }

    private void probe(Runnable onPassed) {
        putProbe(PutCondition.NONE, steps.thenOrRetry(first -> putProbe(PutCondition.ifVersion(first),
                steps.thenOrRetry(second -> expectFailure(PutCondition.ifVersion(first), "If-Match",
                        () -> expectFailure(PutCondition.IF_ABSENT, "If-None-Match", onPassed)), this::readOwner)),
                this::readOwner));
    }

    private void expectFailure(PutCondition condition, String header, Runnable next) {
        putProbe(condition, steps.then(version -> reject(probeKey, "the store ignores " + header
                + ", so a former leader could overwrite a manifest; use a store with conditional writes"), error -> {
                    if (error.kind() == StoreError.Kind.CONDITION_FAILED) {
                        next.run();
                    } else {
                        steps.retry(error, this::readOwner);
                    }
                }));
    }

    private void putProbe(PutCondition condition, StoreDone<String> done) {
        context.store.put(probeKey, textOf(HexFormat.of().toHexDigits(context.random.nextLong())), condition, done);
    }

    private void claim() {
        context.store.put(BucketLayout.CLUSTER, textOf(clusterId), PutCondition.IF_ABSENT,
                steps.then(version -> pass(), error -> {
                    if (error.kind() != StoreError.Kind.CONDITION_FAILED) {
                        steps.logFailure(error);
                    }
                    // Another shard or node may have been first.
                    steps.retry(this::readOwner);
                }));
    }

    private static BufferSlice textOf(String line) {
        return BufferSlice.of((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private void reject(String key, String reason) {
        isPassed = false;
        context.env.probes().hit("tier.store.rejected");
        context.logFailure("tier any topic",
                new StoreError(StoreError.Kind.REJECTED, context.store.url() + "/" + key, reason));
        steps.retry(this::readOwner);
    }

    private void pass() {
        if (!isPassed && context.env.shards().self() == 0) {
            LOG.info("Tiered storage: {} belongs to this cluster, and honors conditional writes", context.store.url());
        }
        isPassed = true;
        steps.succeeded();
        steps.runIn(context.settings.sweepIntervalNanos(), this::readOwner);
    }
}

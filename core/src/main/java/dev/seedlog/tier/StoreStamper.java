package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.store.PutCondition;
import dev.seedlog.metadata.StoreIdentity;
import dev.seedlog.metadata.StoreStamp;
import dev.seedlog.tier.bucket.BucketLayout;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the {@link StoreIdentity}. The first broker does so at its start and each minute, and any other one if it has
 * seen no new stamp for two minutes. Only a store that passes its check is stamped, or one that an operator has named
 * in {@code seedlog.remote.storage.adopt}.
 *
 * <p>A proposal gets no response: the metadata shows whether it has won. An attempt that stalls is dropped by the next.
 */
final class StoreStamper {
    private static final Logger LOG = LoggerFactory.getLogger(StoreStamper.class);

    private final TierContext context;
    private final Consumer<StoreIdentity> propose;
    private final TaskSteps steps;
    private @Nullable Attempt attempt;

    /** The stamp that this broker has proposed to reserve. */
    private record Attempt(StoreStamp stamp, boolean isAdoption) {
    }

    StoreStamper(TierContext context, Consumer<StoreIdentity> propose) {
        this.context = context;
        this.propose = propose;
        this.steps = new TaskSteps(context, "stamp the object store");
    }

    void start() {
        if (context.isFirstBroker() || isUnstamped()) {
            begin();
        } else {
            scheduleNext();
        }
    }

    void stop() {
        steps.stop();
    }

    private boolean isUnstamped() {
        return context.storeIdentity().written().equals(StoreStamp.NONE);
    }

    private void scheduleNext() {
        steps.runIn(context.settings.stampIntervalNanos() * (context.isFirstBroker() ? 1 : 2), this::begin);
    }

    /** Makes an attempt now. */
    void begin() {
        steps.cancelScheduled();
        StoreIdentity before = context.storeIdentity();
        context.check.confirm(steps, isPassed -> {
            String code = context.check.adoptionCode();
            if (!code.isEmpty() && code.equals(context.settings.adoptionCode())) {
                reserve(before, true);
            } else if (!isPassed) {
                scheduleNext();
            } else if (isUnstamped()) {
                new ManifestSurvey(context, steps, steps.thenOrRetry(lacking -> lacking.ifPresentOrElse(
                        partition -> steps.retry(this::begin), () -> reserve(before, false)), this::begin))
                        .expectAllPartitions();
            } else {
                reserve(before, false);
            }
        });
    }

    private void reserve(StoreIdentity before, boolean isAdoption) {
        scheduleNext();
        if (before.equals(context.storeIdentity())) {
            long lastEpoch = context.check.stamps().stream().mapToLong(StoreStamp::epoch)
                    .reduce(before.reserved().epoch(), Math::max);
            // An earlier proposal for this epoch may still win.
            boolean isRepeated = attempt != null && attempt.stamp.epoch() == lastEpoch + 1;
            attempt = new Attempt(isRepeated ? requireNonNull(attempt).stamp
                    : new StoreStamp(lastEpoch + 1, context.random.nextLong()), isAdoption);
            propose.accept(before.reserve(attempt.stamp));
        }
    }

    void onIdentityChanged() {
        scheduleNext();
        StoreIdentity identity = context.storeIdentity();
        Attempt own = attempt;
        attempt = null;
        if (own != null && own.stamp.equals(identity.reserved())) {
            context.store.put(BucketLayout.STAMPS + own.stamp, BucketLayout.markerContent(), PutCondition.NONE,
                    steps.then(version -> onPut(identity, own), steps::logFailure));
        }
    }

    private void onPut(StoreIdentity reserved, Attempt own) {
        if (own.isAdoption) {
            context.env.probes().hit("tier.store.adopted");
            LOG.warn("Tiered storage: the cluster adopts {}, as an operator has ordered", context.store.url());
            propose.accept(reserved.confirm(context.store.url()));
            return;
        }
        // A mount may have vanished before the put.
        context.check.confirm(steps, isPassed -> {
            if (isPassed && context.check.stamps().contains(own.stamp)) {
                context.env.probes().hit("tier.store.stamped");
                propose.accept(reserved.confirm(context.store.url()));
                context.check.stamps().stream().filter(stamp -> stamp.epoch() < reserved.written().epoch())
                        .forEach(this::delete);
            }
        });
    }

    private void delete(StoreStamp outdated) {
        context.store.delete(BucketLayout.STAMPS + outdated, steps.then(deleted -> {}, steps::logFailure));
    }
}

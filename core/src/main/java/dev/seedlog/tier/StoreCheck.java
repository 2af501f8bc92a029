package dev.seedlog.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.metadata.StoreIdentity;
import dev.seedlog.metadata.StoreStamp;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.Listing;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether this shard may write to the store. Until then, nothing is written or deleted there, and no local
 * segment is deleted because of it. Reads need no check.
 *
 * <ol>
 * <li>The stamps match the {@link StoreIdentity}. This listing is repeated each minute, and {@linkplain #confirm on
 * request}.
 * <li>No other cluster has claimed the location. This and the next steps are repeated at each sweep interval.
 * <li>A store without stamps has this broker's uploads ({@link ManifestSurvey}).
 * <li>Conditional puts work ({@link ConditionProbe}).
 * </ol>
 *
 * <p>An outage does not undo a check that has passed.
 */
final class StoreCheck {
    private static final Logger LOG = LoggerFactory.getLogger(StoreCheck.class);
    private static final int MAX_ID_BYTES = 256;
    private static final String ADOPT = "seedlog tier adopt";

    /** The use that this shard may make of the store. */
    private enum Access {
        /** The store may lack uploads of this cluster. */
        DOUBTFUL,
        /** The store has all uploads of this cluster, but must not be written. */
        READ,
        /** All steps have passed. */
        WRITE
    }

    private final TierContext context;
    private final TaskSteps steps;
    /** The callers of {@link #confirm} that wait for the next listing, and those that the running check answers. */
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();
    private final List<Consumer<Boolean>> served = new ArrayList<>();
    private String clusterId = "";
    /** The owner in the last read. */
    private String lastOwner = "";
    private Access access = Access.DOUBTFUL;
    private boolean isRunning;
    private long nextProbeNanos;
    private StoreIdentity.Match lastMatch = StoreIdentity.Match.CURRENT;
    private @Nullable UnknownStamp unknownStamp;
    private int generation;
    private List<StoreStamp> stamps = List.of();
    private String problem = "";
    private String adoptionCode = "";

    StoreCheck(TierContext context) {
        this.context = context;
        this.steps = new TaskSteps(context, "use the object store");
    }

    void start(String ownClusterId) {
        clusterId = ownClusterId;
        listStamps();
    }

    boolean isPassed() {
        return access == Access.WRITE;
    }

    /** Whether the store has all that this cluster has uploaded, even if it must not be written. */
    boolean hasAllUploads() {
        return access != Access.DOUBTFUL;
    }

    /** The reason why the check keeps failing; otherwise empty. */
    String problem() {
        return problem;
    }

    /** The value with which an operator can accept the store as it is now; empty if that is no remedy. */
    String adoptionCode() {
        return adoptionCode;
    }

    /**
     * Rises when the right store replaces a wrong one. A search that has begun in an earlier generation may have missed
     * objects, although the check after it passes.
     */
    int generation() {
        return generation;
    }

    /** The stamps in the last listing, the oldest first. */
    List<StoreStamp> stamps() {
        return stamps;
    }

    /** Runs a step of a task with the result of a check that begins after this call. Callers share one check. */
    void confirm(TaskSteps task, Consumer<Boolean> onResult) {
        waiting.add(isPassed -> task.run(() -> onResult.accept(isPassed)));
        if (!steps.isFailing()) {
            checkNow();
        }
    }

    /** Checks without waiting for the backoff, because the metadata may have resolved the problem. */
    void checkNow() {
        if (!isRunning) {
            steps.runIn(0, this::listStamps);
        }
    }

    void onMetadata(boolean hasNewIdentity) {
        if (unknownStamp != null && hasNewIdentity) {
            unknownStamp = new UnknownStamp(context.nowNanos());
        } else if (unknownStamp != null) {
            unknownStamp.onMetadata();
        }
    }

    void stop() {
        steps.stop();
    }

    private void listStamps() {
        isRunning = true;
        served.addAll(waiting);
        waiting.clear();
        StoreIdentity identity = context.storeIdentity();
        Listing.all(context.store, BucketLayout.STAMPS, steps.then(listing -> {
            stamps = listing.stream().flatMap(object -> Stream
                    .ofNullable(StoreStamp.parse(object.key().substring(BucketLayout.STAMPS.length())))).sorted()
                    .toList();
            StoreIdentity.Match match = identity.compare(context.store.url(), stamps);
            if (match == StoreIdentity.Match.CURRENT || identity.equals(context.storeIdentity())) {
                onCompared(match);
            } else {
                listStamps();
            }
        }, this::fail));
    }

    private void onCompared(StoreIdentity.Match match) {
        if (lastMatch == StoreIdentity.Match.STORE_BEHIND && match != lastMatch) {
            generation++;
        }
        if (match != lastMatch) {
            unknownStamp = match == StoreIdentity.Match.CLUSTER_BEHIND ? new UnknownStamp(context.nowNanos()) : null;
        }
        lastMatch = match;
        access = switch (match) {
            case CURRENT -> isPassed() ? Access.WRITE : Access.READ;
            case UNSTAMPED -> access;
            case CLUSTER_BEHIND -> Access.READ;
            case OTHER_URL, STORE_BEHIND -> Access.DOUBTFUL;
        };
        if (isPassed() && context.nowNanos() - nextProbeNanos < 0) {
            pass();
            return;
        } else if (isPassed()) {
            respond(true);
        }
        // The owner is read first: a store that ignores conditions would let this cluster replace it.
        context.store.get(BucketLayout.CLUSTER, 0, MAX_ID_BYTES, steps.then(owner -> onOwner(owner, match), error -> {
            if (error.kind() == StoreError.Kind.NOT_FOUND) {
                requireMatch(match, () -> probe(this::claim));
            } else {
                fail(error);
            }
        }));
    }

    private void onOwner(ObjectContent content, StoreIdentity.Match match) {
        String owner = new String(content.bytes(), UTF_8).strip();
        boolean isRepeated = owner.equals(lastOwner);
        lastOwner = owner;
        if (owner.equals(clusterId)) {
            requireMatch(match, () -> probe(this::onProbed));
        } else if (isRepeated) {
            reject(Access.DOUBTFUL, "", "the location belongs to cluster " + owner.replaceAll("[^ -~]", "?")
                    + ", and this is " + clusterId + "; give seedlog.remote.storage.url a prefix of its own, and use"
                    + " seedlog tier restore for the topics of the other cluster");
        } else {
            // The response may have been damaged on its way.
            steps.retry(this::listStamps);
        }
    }

    private void requireMatch(StoreIdentity.Match match, Runnable next) {
        switch (match) {
            case CURRENT -> next.run();
            case UNSTAMPED -> requireOwnUploads(next);
            case OTHER_URL -> mismatch("the cluster's store is " + context.storeIdentity().url()
                    + "; correct seedlog.remote.storage.url, or complete a move with " + ADOPT);
            case STORE_BEHIND -> mismatch("it is " + (stamps.isEmpty() ? "not" : "an earlier copy of")
                    + " the cluster's store; mount the right one or copy its objects here, or continue without them"
                    + " by " + ADOPT);
            case CLUSTER_BEHIND -> mismatch("it is newer than the metadata, "
                    + (requireNonNull(unknownStamp).isOfAnotherHistory(context.nowNanos())
                            ? "so this cluster is a clone or was restored; if no other cluster uses the store"
                            : "which may lag on this broker; check the controllers, or after seedlog recover")
                    + ", run " + ADOPT);
        }
    }

    private void requireOwnUploads(Runnable next) {
        if (hasAllUploads()) {
            next.run();
            return;
        }
        new ManifestSurvey(context, steps, steps.then(lacking -> {
            if (lacking.isPresent()) {
                mismatch("it lacks records of " + lacking.get() + " that this broker has deleted after their upload;"
                        + " correct seedlog.remote.storage.url or the mount, or continue without them by " + ADOPT);
            } else {
                access = Access.READ;
                next.run();
            }
        }, this::fail)).expectOwnUploads();
    }

    /** The code names the present state of both sides, so a setting that is left behind adopts nothing later. */
    private void mismatch(String reason) {
        CRC32C code = new CRC32C();
        code.update((context.storeIdentity().written() + " " + context.store.url() + " " + stamps).getBytes(UTF_8));
        reject(access, HexFormat.of().toHexDigits((int) code.getValue()), reason);
    }

    private void probe(Runnable next) {
        new ConditionProbe(context, steps, steps.then(ignored -> ignored.ifPresentOrElse(
                header -> reject(Access.READ, "", "it ignores " + header
                        + ", so a former leader could overwrite a manifest; use a store with conditional writes"),
                next), this::fail)).start();
    }

    private void claim() {
        context.store.put(BucketLayout.CLUSTER, BufferSlice.of((clusterId + "\n").getBytes(UTF_8)),
                PutCondition.IF_ABSENT, steps.then(version -> onProbed(), error -> {
                    if (error.kind() == StoreError.Kind.CONDITION_FAILED) {
                        // Another shard or node was first.
                        steps.retry(this::listStamps);
                    } else {
                        fail(error);
                    }
                }));
    }

    private void onProbed() {
        if (!isPassed() && context.env.shards().self() == 0) {
            LOG.info("Tiered storage: {} belongs to this cluster, and honors conditional writes", context.store.url());
        }
        nextProbeNanos = context.nowNanos() + context.settings.sweepIntervalNanos();
        pass();
    }

    private void pass() {
        access = Access.WRITE;
        problem = "";
        adoptionCode = "";
        isRunning = false;
        steps.succeeded();
        steps.runIn(waiting.isEmpty() ? context.settings.stampIntervalNanos() : 0, this::listStamps);
        respond(true);
    }

    private void reject(Access left, String code, String reason) {
        context.env.probes().hit("tier.store.rejected");
        access = left;
        adoptionCode = code;
        fail(new StoreError(StoreError.Kind.REJECTED, context.store.url(), reason));
    }

    /** A single failure is not reported. A stamp whose record may be on its way is not logged. */
    private void fail(StoreError error) {
        problem = steps.isFailing() ? error.reason() : "";
        isRunning = false;
        if (unknownStamp == null || unknownStamp.isOverdue(context.nowNanos())) {
            steps.retryQuietly(error, this::listStamps);
        } else {
            steps.retry(this::listStamps);
        }
        respond(false);
    }

    private void respond(boolean isPassed) {
        List<Consumer<Boolean>> callers = List.copyOf(served);
        served.clear();
        callers.forEach(caller -> caller.accept(isPassed));
    }
}

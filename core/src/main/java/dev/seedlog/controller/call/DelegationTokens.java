package dev.seedlog.controller.call;

import static java.util.Objects.requireNonNull;

import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.ReplicatedStateMachine;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.metadata.RemoveDelegationTokenRecord;
import java.security.MessageDigest;
import java.util.Map;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/** Looks up and validates the delegation tokens in requests, and periodically removes expired tokens. */
public final class DelegationTokens {

    private static final int MAX_REMOVED_AT_ONCE = 1_000;
    /** Caps the expiry check interval, so that adding it to the current time cannot overflow. */
    private static final long LONGEST_INTERVAL_NANOS = Long.MAX_VALUE / 4;

    private final DelegationTokenSettings settings;
    /** Caches the HMACs by token id, because the metadata does not store HMACs. */
    private final Map<String, byte[]> hmacs = new TreeMap<>();
    private long nextCheckNanos = ReplicatedStateMachine.NEVER;

    public DelegationTokens(DelegationTokenSettings settings) {
        this.settings = settings;
    }

    public DelegationTokenSettings settings() {
        return settings;
    }

    /** Rejects the request if delegation tokens are disabled, or if the metadata version does not support them. */
    public void requireEnabled(MetadataImage image) {
        require(settings.key() != null, ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED);
        require(image.metadataVersion().hasDelegationTokens(), ErrorCode.UNSUPPORTED_VERSION);
    }

    /** The token with this HMAC. Rejects the request if there is none. */
    public DelegationTokenRecord find(MetadataImage image, byte[] hmac) {
        requireEnabled(image);
        TreePMap<String, DelegationTokenRecord> tokens = image.security().tokens();
        hmacs.keySet().retainAll(tokens.keySet());
        for (DelegationTokenRecord token : tokens.values()) {
            if (MessageDigest.isEqual(hmac,
                    hmacs.computeIfAbsent(token.tokenId(), requireNonNull(settings.key())::hmacOf))) {
                return token;
            }
        }
        throw new RejectedException(Rejection.of(ErrorCode.DELEGATION_TOKEN_NOT_FOUND));
    }

    /** Rejects the request of a client that neither owns nor may renew a token. */
    public static void requireRenewer(DelegationTokenRecord token, String principal) {
        require(token.owner().equals(principal) || token.renewers().contains(principal),
                ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
    }

    /** Rejects a request about an expired token. */
    public static void requireValid(DelegationTokenRecord token, long nowMillis) {
        require(!isExpired(token, nowMillis), ErrorCode.DELEGATION_TOKEN_EXPIRED);
    }

    private static void require(boolean met, ErrorCode error) {
        if (!met) {
            throw new RejectedException(Rejection.of(error));
        }
    }

    private static boolean isExpired(DelegationTokenRecord token, long nowMillis) {
        return Math.min(token.maxTimestamp(), token.expirationTimestamp()) < nowMillis;
    }

    /**
     * Adds a period to a timestamp. The result is capped, because a configured period can be large enough to overflow.
     */
    public static long after(long nowMillis, long periodMillis) {
        return periodMillis > Long.MAX_VALUE - nowMillis ? Long.MAX_VALUE : nowMillis + periodMillis;
    }

    /** The time of the next {@link #removeExpired}. */
    public long nextCheckNanos() {
        return nextCheckNanos;
    }

    public void scheduleCheck(DecisionPoint at) {
        // Expired tokens are removed every delegation.token.expiry.check.interval.ms.
        nextCheckNanos = settings.key() == null ? ReplicatedStateMachine.NEVER
                : at.nowNanos() + Math.min(settings.checkIntervalNanos(), LONGEST_INTERVAL_NANOS);
    }

    /** Removes expired tokens. If there are many, the next decision removes more. */
    public Decision<MetadataRecord, Void> removeExpired(MetadataImage image, DecisionPoint at) {
        DecisionBuilder<MetadataRecord> decision = new DecisionBuilder<>(at);
        int removed = 0;
        for (DelegationTokenRecord token : image.security().tokens().values()) {
            if (removed < MAX_REMOVED_AT_ONCE && isExpired(token, at.expiryMillis())) {
                decision.append(MetadataRecord.of(
                        RemoveDelegationTokenRecord.builder().tokenId(token.tokenId()).build()));
                removed++;
            }
        }
        if (removed < MAX_REMOVED_AT_ONCE) {
            decision.change(() -> scheduleCheck(at));
        }
        return decision.unasked();
    }
}
